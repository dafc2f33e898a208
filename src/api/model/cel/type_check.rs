//! Static type inference for CEL expressions in admission policies, and detection of undeclared
//! names.
//!
//! Source: the checker of `cel-go`, as `apiserver/pkg/cel/common/typechecking.go` and
//! `admission/plugin/cel/compile.go` use it. Object fields have type `dyn`, so this finds only the
//! result type, undeclared names and undefined policy variables.

use std::collections::BTreeMap;

use ::cel::Program;
use ::cel::common::ast::{CallExpr, EntryExpr, Expr, IdedExpr, LiteralValue};

use super::ENVIRONMENT;

const DYN: &str = "dyn";

/// Function names by return type. Those with any other or an argument-dependent type are under
/// `dyn`.
const FUNCTIONS: [(&str, &str); 8] = [
    (
        "bool",
        "_==_ _!=_ _<_ _<=_ _>_ _>=_ _&&_ _||_ !_ @in _in_ in @not_strictly_false contains \
             startsWith endsWith matches isSorted isQuantity isInteger isGreaterThan isLessThan isIP \
             isCIDR isURL isSemver containsIP containsCIDR isUnspecified isLoopback \
             isLinkLocalMulticast isLinkLocalUnicast isGlobalUnicast ip.isCanonical allowed errored \
             hasValue bool sets.contains sets.equivalent sets.intersects",
    ),
    (
        "int",
        "size indexOf lastIndexOf compareTo asInteger sign family prefixLength major minor patch \
             int getFullYear getMonth getDate getDayOfMonth getDayOfWeek getDayOfYear getHours \
             getMinutes getSeconds getMilliseconds",
    ),
    (
        "string",
        "string lowerAscii upperAscii trim replace substring join charAt format getScheme getHost \
             getHostname getPort getEscapedPath reason error jsonpatch.escapeKey strings.quote find",
    ),
    ("double", "double asApproximateFloat"),
    ("kubernetes.Quantity", "quantity"),
    ("duration", "duration"),
    ("timestamp", "timestamp"),
    (
        "dyn",
        "_+_ _-_ _*_ _/_ _%_ -_ _[_] _?_:_ _[?_] _?._ dyn orValue or value optional.of \
             optional.none optional.ofNonZeroValue optMap optFlatMap sum min max first last split \
             findAll reverse slice flatten sort sortBy distinct range lists.range ip cidr url semver \
             uint bytes type add sub path resource subresource group serviceAccount namespace name \
             check fieldSelector labelSelector getQuery masked validate authorizer format.named \
             format.dns1123Label format.dns1123Subdomain format.dns1035Label format.qualifiedName \
             format.dns1123LabelPrefix format.dns1123SubdomainPrefix format.dns1035LabelPrefix \
         format.labelValue format.uri format.uuid format.byte format.date format.datetime",
    ),
];

/// The variables available in a policy, and their types.
const GLOBALS: [(&str, &str); 7] = [
    ("object", DYN),
    ("oldObject", DYN),
    ("params", DYN),
    ("variables", DYN),
    ("authorizer", "kubernetes.authorization.Authorizer"),
    ("request", "kubernetes.AdmissionRequest"),
    ("namespaceObject", "kubernetes.Namespace"),
];

/// The fields of the built-in variable types. Source: `BuildRequestType`, `BuildNamespaceType` in
/// `plugin/cel/compile.go`.
const FIELDS: [(&str, &str); 9] = [
    (
        "kubernetes.AdmissionRequest",
        "kind:kubernetes.GroupVersionKind resource:kubernetes.GroupVersionResource \
             subResource:string requestKind:kubernetes.GroupVersionKind \
             requestResource:kubernetes.GroupVersionResource requestSubResource:string name:string \
             namespace:string operation:string userInfo:kubernetes.UserInfo dryRun:bool options:dyn",
    ),
    ("kubernetes.GroupVersionKind", "group:string version:string kind:string"),
    ("kubernetes.GroupVersionResource", "group:string version:string resource:string"),
    (
        "kubernetes.UserInfo",
        "username:string uid:string groups:list(string) extra:map(string,list(string))",
    ),
    (
        "kubernetes.Namespace",
        "metadata:kubernetes.NamespaceMetadata spec:kubernetes.NamespaceSpec \
             status:kubernetes.NamespaceStatus",
    ),
    (
        "kubernetes.NamespaceMetadata",
        "name:string generateName:string namespace:string labels:map(string,string) \
             annotations:map(string,string) UID:string creationTimestamp:timestamp \
             deletionGracePeriodSeconds:int deletionTimestamp:timestamp generation:int \
             resourceVersion:string finalizers:list(string)",
    ),
    ("kubernetes.NamespaceSpec", "finalizers:list(string)"),
    ("kubernetes.NamespaceStatus", "conditions:list(kubernetes.NamespaceCondition) phase:string"),
    (
        "kubernetes.NamespaceCondition",
        "status:string type:string lastTransitionTime:timestamp message:string reason:string",
    ),
];

/// What a policy declares.
#[derive(Clone, Debug, Default)]
pub struct Declarations<'a> {
    /// The variables defined before the expression, with their types.
    pub variables: BTreeMap<&'a str, String>,
    /// Whether the policy takes parameters.
    pub has_params: bool,
}

/// Returns the `cel-go` name of the expression's type (`dyn` if it is known only at run time), or
/// the first error in `cel-go`'s format.
pub fn infer_type(source: &str, declarations: &Declarations<'_>) -> Result<String, String> {
    let program =
        ENVIRONMENT.compile(source).map_err(|errors| super::format_parse_errors(&errors))?;
    let mut checker =
        Checker { source, program: &program, declarations, locals: Vec::new(), error: None };
    let result_type = checker.infer(program.expression());
    checker.error.map_or(Ok(result_type), Err)
}

struct Checker<'a> {
    source: &'a str,
    program: &'a Program,
    declarations: &'a Declarations<'a>,
    /// Comprehension variables and their types, innermost last.
    locals: Vec<(String, String)>,
    error: Option<String>,
}

impl Checker<'_> {
    fn infer(&mut self, expression: &IdedExpr) -> String {
        match &expression.expr {
            Expr::Literal(literal) => type_of(literal).to_owned(),
            Expr::Ident(name) => self.identifier_type(name, expression.id),
            Expr::Select(select) => {
                let container = self.infer(&select.operand);
                let is_variable =
                    matches!(&select.operand.expr, Expr::Ident(name) if name == "variables");
                let found = if is_variable {
                    self.declarations.variables.get(select.field.as_str()).cloned()
                } else {
                    field_type(&container, &select.field)
                };
                if found.is_none() {
                    self.report(expression.id, &format!("undefined field '{}'", select.field));
                }

                if select.test {
                    "bool".to_owned()
                } else {
                    found.unwrap_or_else(|| DYN.to_owned())
                }
            }
            Expr::Call(call) => {
                // In `sets.contains`, `sets` is a namespace and not a value.
                let qualified = qualified_name(call);
                if let (Some(target), None) = (&call.target, &qualified) {
                    self.infer(target);
                }

                let arg_types: Vec<_> = call.args.iter().map(|one| self.infer(one)).collect();
                let name = qualified.as_deref().unwrap_or(&call.func_name);
                self.call_type(name, &arg_types, expression.id)
            }
            Expr::Comprehension(loop_) => {
                let range = self.infer(&loop_.iter_range);
                let accumulator_type = self.infer(&loop_.accu_init);

                // Macros such as `all` and `map` expand to a loop with an accumulator.
                let before = self.locals.len();
                self.locals.push((loop_.accu_var.clone(), accumulator_type));
                let item =
                    if range.starts_with("map(") { key_type(&range) } else { element_type(&range) };
                self.locals.push((loop_.iter_var.clone(), item.to_owned()));
                self.locals.extend(
                    loop_.iter_var2.clone().map(|name| (name, element_type(&range).to_owned())),
                );

                self.infer(&loop_.loop_cond);
                // The accumulator starts as an empty list, whose element type shows only in the
                // step.
                self.locals[before].1 = self.infer(&loop_.loop_step);
                let result_type = self.infer(&loop_.result);
                self.locals.truncate(before);
                result_type
            }
            Expr::List(list) => {
                let types: Vec<_> = list.elements.iter().map(|one| self.infer(one)).collect();
                format!("list({})", common_type(&types))
            }
            Expr::Map(map) => {
                let mut key_types = Vec::new();
                let mut value_types = Vec::new();
                for entry in &map.entries {
                    if let EntryExpr::MapEntry(entry) = &entry.expr {
                        key_types.push(self.infer(&entry.key));
                        value_types.push(self.infer(&entry.value));
                    }
                }
                format!("map({}, {})", common_type(&key_types), common_type(&value_types))
            }
            _ => DYN.to_owned(),
        }
    }

    fn identifier_type(&mut self, name: &str, id: u64) -> String {
        if let Some((_, type_)) = self.locals.iter().rev().find(|(known, _)| known == name) {
            return type_.clone();
        }

        let known = GLOBALS.iter().find(|(known, _)| *known == name);
        match known.filter(|_| name != "params" || self.declarations.has_params) {
            Some((_, type_)) => (*type_).to_owned(),
            None => {
                // Names that start with `@` come from the expansion of macros.
                if !name.starts_with('@') {
                    self.report(id, &undeclared(name));
                }
                DYN.to_owned()
            }
        }
    }

    fn call_type(&mut self, name: &str, arg_types: &[String], id: u64) -> String {
        match return_type(name) {
            // The table does not have every operator and every function of a library, so these
            // pass.
            None if name.contains(['@', '_', '.']) => DYN.to_owned(),
            None => {
                self.report(id, &undeclared(name));
                DYN.to_owned()
            }
            Some(DYN) => match (name, arg_types) {
                ("_[_]", [container, _]) => element_type(container).to_owned(),
                ("_?_:_", [_, one, other]) => unify(one, other).to_owned(),
                ("_+_" | "_-_" | "_*_" | "_/_" | "_%_", [one, other]) => {
                    arithmetic_type(one, other).to_owned()
                }
                ("-_", [one]) => one.clone(),
                _ => DYN.to_owned(),
            },
            Some(type_) => type_.to_owned(),
        }
    }

    /// Records an error with its position; only the first is kept.
    fn report(&mut self, id: u64, message: &str) {
        if self.error.is_none() {
            self.error = Some(format_error(self.source, self.program, id, message));
        }
    }
}

fn type_of(literal: &LiteralValue) -> &'static str {
    match literal {
        LiteralValue::Boolean(_) => "bool",
        LiteralValue::Bytes(_) => "bytes",
        LiteralValue::Double(_) => "double",
        LiteralValue::Int(_) => "int",
        LiteralValue::Null => "null_type",
        LiteralValue::String(_) => "string",
        LiteralValue::UInt(_) => "uint",
    }
}

/// `None` if the type has no such field.
fn field_type(container: &str, name: &str) -> Option<String> {
    let Some((_, fields)) = FIELDS.iter().find(|(known, _)| *known == container) else {
        return Some(element_type(container).to_owned());
    };
    let found = fields
        .split_whitespace()
        .filter_map(|field| field.split_once(':'))
        .find(|(known, _)| *known == name);
    found.map(|(_, type_)| type_.replace(',', ", "))
}

/// The element type of a list, or the value type of a map.
fn element_type(container: &str) -> &str {
    let list = container.strip_prefix("list(");
    let map = container
        .strip_prefix("map(")
        .and_then(|inner| inner.split_once(", "))
        .map(|(_, value)| value);
    list.or(map).and_then(|inner| inner.strip_suffix(')')).unwrap_or(DYN)
}

fn key_type(map: &str) -> &str {
    map.strip_prefix("map(").and_then(|inner| inner.split_once(", ")).map_or(DYN, |(key, _)| key)
}

/// `dyn` unless all types are equal.
fn common_type(types: &[String]) -> &str {
    types.first().filter(|first| types.iter().all(|one| one == *first)).map_or(DYN, String::as_str)
}

/// The common type of two alternatives; `list(dyn)`, the type of an empty list, unifies with any
/// list.
fn unify<'a>(one: &'a str, other: &'a str) -> &'a str {
    match (one, other) {
        ("list(dyn)", other) if other.starts_with("list(") => other,
        (one, "list(dyn)") if one.starts_with("list(") => one,
        (one, other) if one == other => one,
        _ => DYN,
    }
}

/// A `dyn` operand takes the other operand's type if only one overload is possible.
fn arithmetic_type<'a>(one: &'a str, other: &'a str) -> &'a str {
    match (one, other) {
        (one, DYN) if has_single_overload(one) => one,
        (DYN, other) if has_single_overload(other) => other,
        _ => unify(one, other),
    }
}

fn has_single_overload(type_: &str) -> bool {
    matches!(type_, "int" | "uint" | "double" | "string" | "bytes") || type_.starts_with("list(")
}

fn undeclared(name: &str) -> String {
    format!("undeclared reference to '{name}' (in container '')")
}

/// The full name of a call such as `sets.contains(…)`; `None` for a method of a value.
fn qualified_name(call: &CallExpr) -> Option<String> {
    let Expr::Ident(namespace) = &call.target.as_ref()?.expr else { return None };
    let name = format!("{namespace}.{}", call.func_name);
    return_type(&name).map(|_| name)
}

/// `None` for an unknown function.
fn return_type(function: &str) -> Option<&'static str> {
    let found =
        FUNCTIONS.iter().find(|(_, names)| names.split_whitespace().any(|name| name == function));
    found.map(|(type_, _)| *type_)
}

/// Formats an error with its source line and a caret.
pub(super) fn format_error(source: &str, program: &Program, id: u64, message: &str) -> String {
    let at = program.source_info().offset_for(id).map_or(0, |(start, _)| start as usize);
    let before = &source[..at.min(source.len())];
    let line = before.matches('\n').count();
    let column = before.rsplit('\n').next().unwrap_or_default().chars().count();
    let text = source.lines().nth(line).unwrap_or_default();
    format!(
        "ERROR: <input>:{}:{}: {message}\n | {text}\n | {}^",
        line + 1,
        column + 1,
        ".".repeat(column)
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_type_of_a_whole_expression_is_known() {
        let variables = [("a", "dyn"), ("n", "int")].map(|(name, type_)| (name, type_.to_owned()));
        let declarations = Declarations { variables: variables.into(), has_params: false };
        let check = |source: &str| infer_type(source, &declarations);
        // The type names that a real API server reports when it expects a bool.
        for (source, type_) in [
            ("object.spec.replicas <= 5 && has(object.x)", "bool"),
            ("object.items.all(i, i.x == variables.a)", "bool"),
            ("object.items.exists_one(i, i == 1)", "bool"),
            ("'a' == 'b' ? 1 : 2", "int"),
            ("object.x ? 'a' : object.y", "dyn"),
            ("size(object.data)", "int"),
            ("'n: ' + string(object.n)", "string"),
            ("object.x + 'a'", "string"),
            ("duration('1s') + object.x", "dyn"),
            ("variables.n + 1", "int"),
            ("object.x", "dyn"),
            ("request.userInfo.groups[0]", "string"),
            ("namespaceObject.metadata.name", "string"),
            ("namespaceObject", "kubernetes.Namespace"),
            ("sets.contains([1], [object.n])", "bool"),
            ("quantity('1').isGreaterThan(quantity(object.x))", "bool"),
            ("ip.isCanonical(object.x)", "bool"),
            ("strings.quote(object.x)", "string"),
            ("optional.of(1).hasValue()", "bool"),
            ("format.named('uuid').hasValue()", "bool"),
            ("format.dns1123Subdomain().validate(object.x).hasValue()", "bool"),
            ("quantity('1')", "kubernetes.Quantity"),
            ("object.items.map(i, 1)", "list(int)"),
            ("[1, 2].map(i, i)[0]", "int"),
            ("{'a': 1}", "map(string, int)"),
        ] {
            assert_eq!(check(source).as_deref(), Ok(type_), "{source}");
        }
        for (source, message) in [
            ("object.items.all(i, i == j)", "undeclared reference to 'j'"),
            ("'éééé' == j", "<input>:1:11: undeclared reference to 'j'"),
            ("params.x", "undeclared reference to 'params'"),
            ("variables.b", "undefined field 'b'"),
            ("request.object", "undefined field 'object'"),
            ("namespaceObject.spec.foo", "<input>:1:21: undefined field 'foo'"),
        ] {
            assert!(check(source).unwrap_err().contains(message), "{source}");
        }
    }
}
