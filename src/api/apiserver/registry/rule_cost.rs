//! What a rule in CEL costs, in upstream's units: about one for a step, and one for ten letters.
//!
//! Source: `cel-go/checker/cost.go`, `apiserver/pkg/cel/{library/cost.go,common/schemas.go}`.
//! **Simplified:** a size that cannot be traced to the schema or the value counts as 1, where
//! upstream takes the largest. So podlab may accept a rule that upstream refuses.

use std::sync::LazyLock;

use cel::Env;
use cel::common::ast::{
    CallExpr, ComprehensionExpr, EntryExpr, Expr, IdedExpr, LiteralValue, operators,
};
use serde_json::Value;

use podlab_model::apiextensions::JSONSchemaProps;
use podlab_model::custom_schema::{self, items};

/// For one evaluation of one rule. Source: `PerCallLimit`.
pub(super) const EVALUATION_COST_MAX: u64 = 1_000_000;
/// In bytes. It bounds whatever a schema leaves unbounded.
const REQUEST_SIZE_MAX: u64 = 3 * 1024 * 1024;
const NEW_LIST_COST: u64 = 10;
const NEW_MAP_COST: u64 = 30;

static PARSER: LazyLock<Env> = LazyLock::new(Env::stdlib);

/// The cost of one evaluation with the largest value that `schema` allows.
pub(super) fn at_most(source: &str, schema: &JSONSchemaProps) -> u64 {
    let own = Operand::Schema(schema);
    cost(source, vec![("self".into(), own), ("oldSelf".into(), own)], Reach::Everything)
}

/// The cost of finding that the rule holds for `value`.
pub(super) fn at_least(source: &str, value: &Value) -> u64 {
    cost(source, vec![("self".into(), Operand::Value(value))], Reach::Holds)
}

/// How many values of `schema` fit into one request.
pub(super) fn values_per_request(schema: &JSONSchemaProps) -> u64 {
    REQUEST_SIZE_MAX / (json_size_min(schema) + 1)
}

fn cost(source: &str, names: Vec<(String, Operand<'_>)>, reach: Reach) -> u64 {
    // A rule that does not parse is refused for that.
    let Ok(program) = PARSER.compile(source) else { return 0 };
    Estimator { names }.estimate(program.expression(), reach).cost
}

/// Which parts of an expression count, given that `&&`, `||`, `all` and `exists` stop early.
#[derive(Clone, Copy, PartialEq)]
enum Reach {
    Everything,
    /// Those that must run for the expression to be true.
    Holds,
    /// Those that run whatever its result.
    Always,
}

impl Reach {
    /// For a part whose result is not known.
    fn of_operand(self) -> Self {
        if self == Self::Everything { self } else { Self::Always }
    }
}

/// What is known about the result of an expression.
#[derive(Clone, Copy)]
enum Operand<'a> {
    Schema(&'a JSONSchemaProps),
    Value(&'a Value),
    Text(u64),
    List(u64),
    Other,
}

impl Operand<'_> {
    fn type_is(self, type_: &str) -> bool {
        match self {
            Self::Schema(schema) => schema.type_.as_deref() == Some(type_),
            Self::Value(Value::String(_)) | Self::Text(_) => type_ == "string",
            Self::Value(Value::Array(_)) | Self::List(_) => type_ == "array",
            Self::Value(Value::Object(_)) => type_ == "object",
            Self::Value(_) | Self::Other => false,
        }
    }

    /// Letters, items or entries.
    fn size(self) -> u64 {
        match self {
            Self::Schema(schema) => size_max(schema),
            Self::Value(Value::String(text)) => text.chars().count() as u64,
            Self::Value(Value::Array(items)) => items.len() as u64,
            Self::Text(size) | Self::List(size) => size,
            Self::Value(_) | Self::Other => 1,
        }
    }

    fn field(self, name: &str) -> Self {
        match self {
            Self::Schema(schema) => custom_schema::field(schema, name).map(Self::Schema),
            Self::Value(value) => value.get(name).map(Self::Value),
            _ => None,
        }
        .unwrap_or(Self::Other)
    }

    /// Any item of a list, or any value of a map.
    fn element(self) -> Self {
        let Self::Schema(schema) = self else { return Self::Other };
        items(schema).or_else(|| map_values(schema)).map_or(Self::Other, Self::Schema)
    }
}

#[derive(Clone, Copy)]
struct Estimate<'a> {
    cost: u64,
    result: Operand<'a>,
}

struct Estimator<'a> {
    /// The innermost last.
    names: Vec<(String, Operand<'a>)>,
}

impl<'a> Estimator<'a> {
    fn estimate(&mut self, expression: &IdedExpr, reach: Reach) -> Estimate<'a> {
        let inner = reach.of_operand();
        let (cost, result) = match &expression.expr {
            Expr::Literal(LiteralValue::String(text)) => {
                (0, Operand::Text(text.inner().chars().count() as u64))
            }
            Expr::Ident(name) => match self.names.iter().rfind(|(known, _)| known == name) {
                Some((_, operand)) => (1, *operand),
                // The prefix of a function, as in `sets.contains`.
                None => (0, Operand::Other),
            },
            Expr::Select(select) => {
                let parent = self.estimate(&select.operand, inner);
                if select.test {
                    (parent.cost, Operand::Other)
                } else {
                    let own = u64::from(parent.result.type_is("object"));
                    (parent.cost.saturating_add(own), parent.result.field(&select.field))
                }
            }
            Expr::List(list) => {
                let costs = list.elements.iter().map(|one| self.estimate(one, inner).cost);
                (sum(NEW_LIST_COST, costs), Operand::List(list.elements.len() as u64))
            }
            Expr::Map(map) => {
                let parts = map.entries.iter().flat_map(|entry| match &entry.expr {
                    EntryExpr::MapEntry(entry) => vec![&entry.key, &entry.value],
                    EntryExpr::StructField(field) => vec![&field.value],
                });
                let costs = parts.map(|one| self.estimate(one, inner).cost);
                (sum(NEW_MAP_COST, costs), Operand::Other)
            }
            Expr::Call(call) => return self.call(call, reach),
            Expr::Comprehension(loop_) => return self.comprehension(loop_, reach),
            Expr::Literal(_) | Expr::Struct(_) | Expr::Unspecified => (0, Operand::Other),
        };
        Estimate { cost, result }
    }

    fn call(&mut self, call: &CallExpr, reach: Reach) -> Estimate<'a> {
        let name = call.func_name.as_str();
        let is_lazy =
            [operators::LOGICAL_AND, operators::LOGICAL_OR, operators::CONDITIONAL].contains(&name);
        let needs_all = name == operators::LOGICAL_AND && reach == Reach::Holds;
        let count =
            if is_lazy && !needs_all && reach != Reach::Everything { 1 } else { usize::MAX };
        let inner = if needs_all { reach } else { reach.of_operand() };

        let parts = call.target.as_deref().into_iter().chain(&call.args).take(count);
        let parts: Vec<Estimate<'a>> = parts.map(|one| self.estimate(one, inner)).collect();
        if let (operators::CONDITIONAL, [condition, one, other]) = (name, &parts[..]) {
            let cost = condition.cost.saturating_add(one.cost.max(other.cost));
            let larger = if one.result.size() >= other.result.size() { one } else { other };
            return Estimate { cost, result: larger.result };
        }

        let operands: Vec<Operand<'a>> = parts.iter().map(|part| part.result).collect();
        let (own, result) = if is_lazy { (0, Operand::Other) } else { function(name, &operands) };
        Estimate { cost: sum(own, parts.iter().map(|part| part.cost)), result }
    }

    fn comprehension(&mut self, loop_: &ComprehensionExpr, reach: Reach) -> Estimate<'a> {
        let range = self.estimate(&loop_.iter_range, reach.of_operand());
        let start = self.estimate(&loop_.accu_init, reach.of_operand());
        // One more for reading the result.
        let mut cost = sum(1, [range.cost, start.cost].into_iter());

        let is_all = matches!(&loop_.loop_step.expr,
            Expr::Call(step) if step.func_name == operators::LOGICAL_AND);
        let never_stops = matches!(loop_.loop_cond.expr, Expr::Literal(_));
        let reach = match reach {
            Reach::Holds if is_all => reach,
            Reach::Holds | Reach::Always if !never_stops => {
                return Estimate { cost, result: Operand::Other };
            }
            _ => reach.of_operand(),
        };

        self.names.push((loop_.accu_var.clone(), start.result));
        if let Operand::Value(Value::Array(all)) = range.result {
            for item in all {
                cost = cost.saturating_add(self.round(loop_, Operand::Value(item), reach));
                if cost > EVALUATION_COST_MAX {
                    break;
                }
            }
        } else {
            // Upstream gives the keys of a map no size.
            let is_list = range.result.type_is("array");
            let item = if is_list { range.result.element() } else { Operand::Text(0) };
            let rounds = range.result.size().saturating_mul(self.round(loop_, item, reach));
            cost = cost.saturating_add(rounds);
        }
        self.names.pop();

        // `filter` may keep every item, or none.
        let is_list = start.result.type_is("array") && reach == Reach::Everything;
        let result = if is_list { Operand::List(range.result.size()) } else { Operand::Other };
        Estimate { cost, result }
    }

    fn round(&mut self, loop_: &ComprehensionExpr, item: Operand<'a>, reach: Reach) -> u64 {
        self.names.push((loop_.iter_var.clone(), item));
        let condition = self.estimate(&loop_.loop_cond, reach.of_operand());
        let step = self.estimate(&loop_.loop_step, reach);
        self.names.pop();
        condition.cost.saturating_add(step.cost)
    }
}

/// The cost of a function or an operator without that of its operands, and its result. The
/// receiver of a method is the first operand.
fn function<'a>(name: &str, operands: &[Operand<'a>]) -> (u64, Operand<'a>) {
    let first = operands.first().copied().unwrap_or(Operand::Other);
    let second = operands.get(1).copied().unwrap_or(Operand::Other);
    let [size, second_size] = [first, second].map(Operand::size);
    let is_text = first.type_is("string");

    let cost = match name {
        operators::INDEX => return (1, first.element()),
        operators::ADD if first.type_is("array") => {
            return (1, Operand::List(size.saturating_add(second_size)));
        }
        operators::ADD if is_text => {
            let length = size.saturating_add(second_size);
            return (reading(length), Operand::Text(length));
        }
        "lowerAscii" | "upperAscii" | "substring" | "trim" => {
            return (reading(size), Operand::Text(size));
        }
        "replace" => return (reading(size.saturating_mul(2)), Operand::Text(size)),
        // How many parts there are shows only when it runs, or in a limit that is given.
        "split" if matches!(first, Operand::Schema(_)) && operands.len() == 2 => {
            return (reading(size.saturating_mul(2)), Operand::List(size));
        }
        "split" => reading(size.saturating_mul(2)),
        "join" => reading(size.saturating_mul(first.element().size())),

        operators::EQUALS | operators::NOT_EQUALS => reading(size.min(second_size)),
        operators::LESS
        | operators::LESS_EQUALS
        | operators::GREATER
        | operators::GREATER_EQUALS
            if is_text =>
        {
            reading(size.min(second_size))
        }
        operators::IN if second.type_is("array") => second_size,
        "startsWith" | "endsWith" => reading(second_size),
        "contains" if is_text => reading(size).saturating_mul(reading(second_size)),
        "matches" | "find" | "findAll" => {
            reading(size.saturating_add(1)).saturating_mul(second_size.div_ceil(4))
        }
        "indexOf" | "lastIndexOf" | "url" | "ip" | "isIP" | "cidr" | "isCIDR" | "quantity"
        | "isQuantity" | "semver" | "isSemver"
            if is_text =>
        {
            reading(size)
        }
        "indexOf" | "lastIndexOf" | "isSorted" | "sum" | "min" | "max" => {
            let item = first.element();
            let letters = if item.type_is("string") { reading(item.size()) } else { 0 };
            size.saturating_mul(letters.saturating_add(1))
        }
        _ => 1,
    };
    (cost, Operand::Other)
}

/// The cost of going through so many letters.
fn reading(length: u64) -> u64 {
    length.div_ceil(10)
}

fn sum(start: u64, costs: impl Iterator<Item = u64>) -> u64 {
    costs.fold(start, u64::saturating_add)
}

/// The schema of the values, if `schema` is that of a map. No property has the empty name.
pub(super) fn map_values(schema: &JSONSchemaProps) -> Option<&JSONSchemaProps> {
    custom_schema::field(schema, "")
}

/// A limit of a schema as a count.
pub(super) fn limit(declared: Option<i64>) -> Option<u64> {
    declared.map(|count| count.max(0).unsigned_abs())
}

/// The most bytes of a string, items of a list or entries of a map. Other values have no size.
fn size_max(schema: &JSONSchemaProps) -> u64 {
    // Quotes or brackets take two bytes.
    const ROOM: u64 = REQUEST_SIZE_MAX - 2;
    if let Some(item) = items(schema) {
        return limit(schema.max_items).unwrap_or_else(|| ROOM / (json_size_min(item) + 1));
    }
    if let Some(value) = map_values(schema) {
        return limit(schema.max_properties).unwrap_or_else(|| ROOM / (json_size_min(value) + 6));
    }
    if schema.type_.as_deref() != Some("string") && schema.x_kubernetes_int_or_string != Some(true)
    {
        return 0;
    }

    let choices = schema.enum_.iter().flatten().filter_map(|choice| choice.0.as_str());
    let longest = choices.map(|choice| choice.len() as u64).max();
    match (schema.format.as_deref(), limit(schema.max_length)) {
        (Some("date"), _) => 12,
        (Some("date-time" | "duration"), _) => 32,
        (Some("byte"), Some(length)) => length,
        // A letter takes up to four bytes.
        (_, Some(length)) => length.saturating_mul(4),
        (_, None) => longest.unwrap_or(ROOM),
    }
}

/// The bytes of the shortest JSON that `schema` allows.
fn json_size_min(schema: &JSONSchemaProps) -> u64 {
    match (schema.type_.as_deref(), schema.format.as_deref()) {
        (Some("string"), Some("duration")) => 3,
        (Some("string"), Some("date")) => 12,
        (Some("string"), Some("date-time")) => 21,
        (Some("string" | "array"), _) => 2,
        (Some("boolean"), _) => 4,
        (Some("object"), _) => {
            let is_required = |name| schema.required.iter().flatten().any(|one| one == name);
            let fields = schema.properties.iter().flatten();
            let needed =
                fields.filter(|(name, inner)| is_required(*name) && inner.default.is_none());
            // Each has two quotes, a colon and a comma.
            sum(2, needed.map(|(name, inner)| name.len() as u64 + 4 + json_size_min(inner)))
        }
        _ => 1,
    }
}
