//! Go's deep-print format for hashing objects. Hash-derived names match Kubernetes only if the
//! output is byte-exact.
//!
//! Models `pkg/util/hash/hash.go` and `k8s.io/utils/dump`, `ForHash`: go-spew's `%#v` with sorted
//! keys, without methods and addresses. Types and field order come from
//! `assets/kubernetes/go-types.txt`. Absent fields print as Go's zero value and empty lists as nil,
//! as after a protobuf round trip.

use std::fmt::Write;
use std::sync::OnceLock;

use podlab_engine::SortedMap;
use podlab_engine::fnv;
use serde_json::Value;

use super::quantity::Quantity;

const TABLE: &str = include_str!("../../../assets/kubernetes/go-types.txt");
/// The letters of generated names. Source: `k8s.io/apimachinery/pkg/util/rand`, `SafeEncodeString`.
const ALPHABET: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";
const ZERO_TIME: &str = "{Time:(time.Time){wall:(uint64)0 ext:(int64)0 loc:(*time.Location)<nil>}}";

enum GoType {
    Struct(Vec<GoField>),
    /// The underlying type.
    Alias(&'static str),
}

struct GoField {
    name: &'static str,
    /// `-` if the field is embedded.
    json: &'static str,
    go_type: &'static str,
}

fn table() -> &'static SortedMap<&'static str, GoType> {
    static TYPES: OnceLock<SortedMap<&'static str, GoType>> = OnceLock::new();
    TYPES.get_or_init(|| TABLE.lines().filter_map(parse_line).collect())
}

fn parse_line(line: &'static str) -> Option<(&'static str, GoType)> {
    if line.starts_with('#') {
        return None;
    }
    if let Some((name, target)) = line.split_once(" = ") {
        return Some((name, GoType::Alias(target)));
    }

    let (name, fields) = line.split_once(": ")?;
    Some((name, GoType::Struct(fields.split(", ").filter_map(parse_field).collect())))
}

fn parse_field(text: &'static str) -> Option<GoField> {
    let mut words = text.split(' ');
    Some(GoField { name: words.next()?, json: words.next()?, go_type: words.next()? })
}

/// Prints `value` as `go_type` (such as `v1.PodTemplateSpec`) for hashing.
#[must_use]
pub fn dump(go_type: &str, value: &Value) -> String {
    let mut out = String::new();
    write(&mut out, go_type, value, true);
    out
}

/// Appends a value, prefixed with `(type)` if `with_type` is set.
fn write(out: &mut String, go_type: &str, value: &Value, with_type: bool) {
    if with_type {
        out.extend(["(", go_type, ")"]);
    }

    if let Some(target) = go_type.strip_prefix('*') {
        if value.is_null() {
            return out.push_str("<nil>");
        }
        // Without the type, this mark is all that tells a pointer from its target.
        if !with_type {
            out.push_str("<*>");
        }
        return write(out, target, value, false);
    }

    if let Some(GoType::Struct(fields)) = table().get(go_type) {
        return write_struct(out, fields, value);
    }

    let underlying = match table().get(go_type) {
        Some(GoType::Alias(target)) => target,
        _ => go_type,
    };
    if let Some(element) = underlying.strip_prefix("[]") {
        write_list(out, element, value);
    } else if let Some((_, element)) =
        underlying.strip_prefix("map[").and_then(|rest| rest.split_once(']'))
    {
        write_map(out, element, value);
    } else {
        write_scalar(out, underlying, value);
    }
}

fn write_struct(out: &mut String, fields: &[GoField], value: &Value) {
    out.push('{');
    for (index, field) in fields.iter().enumerate() {
        out.push_str(if index > 0 { " " } else { "" });
        out.extend([field.name, ":"]);
        let field_value = if field.json == "-" { value } else { &value[field.json] };
        write(out, field.go_type, field_value, true);
    }
    out.push('}');
}

fn write_list(out: &mut String, element: &str, value: &Value) {
    let Some(items) = value.as_array().filter(|items| !items.is_empty()) else {
        return out.push_str("<nil>");
    };

    out.push('[');
    for (index, item) in items.iter().enumerate() {
        out.push_str(if index > 0 { " " } else { "" });
        write(out, element, item, false);
    }
    out.push(']');
}

fn write_map(out: &mut String, element: &str, value: &Value) {
    let Some(entries) = value.as_object().filter(|entries| !entries.is_empty()) else {
        return out.push_str("<nil>");
    };

    // A JSON object iterates in the order of its keys, as `SortKeys` does.
    out.push_str("map[");
    for (index, (key, item)) in entries.iter().enumerate() {
        out.push_str(if index > 0 { " " } else { "" });
        out.extend([key, ":"]);
        write(out, element, item, false);
    }
    out.push(']');
}

fn write_scalar(out: &mut String, go_type: &str, value: &Value) {
    match (go_type, value) {
        ("resource.Quantity", _) => write_quantity(out, value),
        ("v1.Time" | "v1.MicroTime", _) => out.push_str(ZERO_TIME),
        ("intstr.IntOrString", Value::String(text)) => {
            out.extend(["{Type:(intstr.Type)1 IntVal:(int32)0 StrVal:(string)", text, "}"]);
        }
        ("intstr.IntOrString", _) => {
            let number = value.as_i64().unwrap_or(0);
            // Writing to a `String` cannot fail.
            let _ = write!(out, "{{Type:(intstr.Type)0 IntVal:(int32){number} StrVal:(string)}}");
        }
        ("bool", _) => out.push_str(if value.as_bool() == Some(true) { "true" } else { "false" }),
        ("int" | "int32" | "int64" | "uint8", _) => {
            let _ = write!(out, "{}", value.as_i64().unwrap_or(0));
        }
        (_, Value::String(text)) => out.push_str(text),
        _ => {}
    }
}

/// Source: `resource.ParseQuantity`: the number, its scale, and the text when that is the canonical
/// one.
fn write_quantity(out: &mut String, value: &Value) {
    let text = value.as_str().unwrap_or_default();
    let text =
        Quantity::parse(text).map_or_else(|_| text.to_owned(), |quantity| quantity.to_string());
    let end = text.find(|ch: char| !ch.is_ascii_digit() && ch != '-').unwrap_or(text.len());
    let (digits, suffix) = text.split_at(end);
    let number: i64 = digits.parse().unwrap_or(0);

    let binary = ["Ki", "Mi", "Gi", "Ti", "Pi", "Ei"].iter().position(|one| *one == suffix);
    let (number, scale, is_cached, format) = match binary {
        Some(power) => {
            (number.wrapping_shl(10 * (power as u32 + 1)), 0, number & 7 != 0, "BinarySI")
        }
        None => {
            let scales = [
                ("n", -9),
                ("u", -6),
                ("m", -3),
                ("k", 3),
                ("M", 6),
                ("G", 9),
                ("T", 12),
                ("P", 15),
                ("E", 18),
            ];
            let scale =
                scales.iter().find(|(one, _)| *one == suffix).map_or(0, |(_, scale)| *scale);
            (number, scale, digits == "0" || !digits.ends_with("000"), "DecimalSI")
        }
    };

    let cached_text = if is_cached { text.as_str() } else { "" };
    let _ = write!(
        out,
        "{{i:(resource.int64Amount){{value:(int64){number} scale:(resource.Scale){scale}}} \
         d:(resource.infDecAmount){{Dec:(*inf.Dec)<nil>}} s:(string){cached_text} \
              Format:(resource.Format){format}}}"
    );
}

/// 32-bit FNV-1a.
#[must_use]
pub fn fnv32a(bytes: &[u8]) -> u32 {
    fnv::hash_32a(bytes)
}

/// 32-bit FNV-1.
#[must_use]
pub fn fnv32(bytes: &[u8]) -> u32 {
    fnv::hash_32(bytes)
}

/// 128-bit FNV-1a.
#[must_use]
pub fn fnv128a(bytes: &[u8]) -> u128 {
    const OFFSET_BASIS: u128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d;
    const PRIME: u128 = 0x0000_0000_0100_0000_0000_0000_0000_013b;

    bytes.iter().fold(OFFSET_BASIS, |hash, byte| (hash ^ u128::from(*byte)).wrapping_mul(PRIME))
}

/// Go's `SafeEncodeString` of a decimal number: an alphabet without vowels, so that no words form.
#[must_use]
pub fn safe_encode(number: u32) -> String {
    number
        .to_string()
        .bytes()
        .map(|byte| ALPHABET[usize::from(byte) % ALPHABET.len()] as char)
        .collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_hash_of_a_template_is_that_of_a_real_cluster() {
        // Recorded: `kubectl create deployment web --image=nginx:1.27` gave web-7d876db474.
        let template = json!({
            "metadata": {"labels": {"app": "web"}},
            "spec": {
                "containers": [{
                    "image": "nginx:1.27", "imagePullPolicy": "IfNotPresent", "name": "nginx", "resources": {},
                    "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}],
                "dnsPolicy": "ClusterFirst", "restartPolicy": "Always", "schedulerName": "default-scheduler",
                "securityContext": {}, "terminationGracePeriodSeconds": 30}});
        let text = dump("v1.PodTemplateSpec", &template);
        assert_eq!(safe_encode(fnv32a(text.as_bytes())), "7d876db474");
    }

    #[test]
    fn quantities_and_ports_are_printed_with_their_inner_parts() {
        let dumped = |go_type: &str, value: Value| dump(go_type, &value);
        let mebi = "(resource.Quantity){i:(resource.int64Amount){value:(int64)67108864 scale:(resource.Scale)0} \
                    d:(resource.infDecAmount){Dec:(*inf.Dec)<nil>} s:(string) Format:(resource.Format)BinarySI}";
        assert_eq!(dumped("resource.Quantity", json!("64Mi")), mebi);
        assert!(
            dumped("resource.Quantity", json!("0.1"))
                .contains("value:(int64)100 scale:(resource.Scale)-3} ")
        );
        let named = "(intstr.IntOrString){Type:(intstr.Type)1 IntVal:(int32)0 StrVal:(string)http}";
        assert_eq!(dumped("intstr.IntOrString", json!("http")), named);
        assert_eq!(dumped("*int64", json!(30)), "(*int64)30");
        assert_eq!(dumped("*int64", Value::Null), "(*int64)<nil>");
        assert_eq!(dumped("[]string", json!(["a", "b"])), "([]string)[a b]");
    }

    #[test]
    fn numbers_are_encoded_in_the_alphabet_of_names() {
        assert_eq!(safe_encode(1_234_567_890), "56789bcdf4");
        assert_eq!(safe_encode(4_021_568_973), "84659bdfc7");
    }
}
