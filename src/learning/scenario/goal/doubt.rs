//! Explains why a check proves nothing: there was nothing to check, it has a typo, or its value
//! cannot occur.
//!
//! Plain checks compile to expressions, so both are inspected in the same way.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cel::common::ast::operators::{
    CONDITIONAL, EQUALS, INDEX, LOGICAL_AND, LOGICAL_NOT, LOGICAL_OR, NOT_EQUALS,
};
use cel::common::ast::{CallExpr, ComprehensionExpr, Expr, IdedExpr, ListExpr, LiteralValue};
use podlab_model::{Kind, Object, Pod};

use super::breakdown::PartValue;
use super::call::{Argument, Call, PodFilter};
use super::expression::Expression;
use super::field::{Field, Reading, pods_of};
use super::possible_values::{self, CORDONED, comparison};
use super::resolver::Resolver;
use super::syntax::{Macro, Subject, kind_of, lookup, operation, tested_for_existence, unfiltered};
use super::target::{Lookup, Target};
use super::{namesake, typos};
use crate::Scenario;

/// Loops multiply the parts of an expression. The parts after this many are not inspected.
const PARTS_MAX: usize = 500;

/// Why a check may hold whatever the cluster does. Objects are written as in a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// It compares a field with a value that the field never has.
    ImpossibleValue { value: String, meant: Option<String> },
    /// It names a namespace that has never existed.
    UnknownNamespace { name: String, meant: Option<String> },
    /// It uses a name that occurs nowhere else, and that resembles one which does.
    Misspelt { name: String, meant: String },
    /// It compares base64 data with plain text.
    NotBase64,
    /// It reads a Secret's `stringData`, which is never stored.
    StringData,
    /// The object is in the state that the check rules out, but its STATUS has another wording.
    OtherStatus { object: String, status: String },
    /// It counts something in the Pods of a workload that has none.
    NoPods { object: String },
    /// It reads a value that only a Pod that has started can have.
    NotStarted { object: String },
    /// The object is absent, but an object of another kind has its name.
    OtherKind { object: String, found: String },
    /// It tests the elements of an empty list.
    EmptyList,
}

/// Returns the doubts about an expression. If it does not hold, these are only its typos.
pub(super) fn about(
    expression: &Expression,
    holds: bool,
    resolver: &Resolver<'_>,
    scenario: &Scenario,
) -> Vec<Doubt> {
    let mut found = expression.impossible_values();
    found.extend(typos::in_cluster(expression, resolver, scenario));

    // A typo explains why there was nothing to check.
    if holds && found.is_empty() {
        let mut inspection =
            Inspection { expression, resolver, scenario, bindings: Vec::new(), parts: 0 };
        found.extend(expression.trees().flat_map(|tree| inspection.doubts(tree, true)));
    }

    let mut distinct = Vec::new();
    for doubt in found {
        if !distinct.contains(&doubt) {
            distinct.push(doubt);
        }
    }
    distinct
}

/// Follows the parts of an expression that decided its result.
struct Inspection<'a> {
    expression: &'a Expression,
    resolver: &'a Resolver<'a>,
    scenario: &'a Scenario,
    /// The variables in scope, the outermost first.
    bindings: Vec<Binding>,
    parts: usize,
}

struct Binding {
    name: String,
    value: IdedExpr,
    is_loop_variable: bool,
}

impl Inspection<'_> {
    /// `result` is the value of `part`.
    fn doubts(&mut self, part: &IdedExpr, result: bool) -> Vec<Doubt> {
        self.parts += 1;
        if self.parts > PARTS_MAX {
            return Vec::new();
        }
        if let Expr::Comprehension(expanded) = &part.expr {
            return self.of_macro(expanded, result);
        }

        match (operation(part), result) {
            (Some((LOGICAL_NOT, [operand])), _) => self.doubts(operand, !result),
            (Some((LOGICAL_AND, operands)), true) | (Some((LOGICAL_OR, operands)), false) => {
                operands.iter().flat_map(|operand| self.doubts(operand, result)).collect()
            }
            (Some((LOGICAL_AND | LOGICAL_OR, operands)), _) => {
                let decides = |operand: &&IdedExpr| self.value(operand) == PartValue::Flag(result);
                let deciding = Vec::from_iter(operands.iter().filter(decides));
                unless_one_is_sound(deciding.iter().map(|operand| self.doubts(operand, result)))
            }
            (Some((CONDITIONAL, [condition, then, otherwise])), _) => {
                let is_met = self.value(condition) == PartValue::Flag(true);
                self.doubts(if is_met { then } else { otherwise }, result)
            }
            (Some((EQUALS | NOT_EQUALS, [operand, other])), _)
                if matches!(other.expr, Expr::Literal(LiteralValue::Boolean(_))) =>
            {
                let own_result = self.value(operand) == PartValue::Flag(true);
                self.doubts(operand, own_result)
            }
            _ => Vec::from_iter(self.of_condition(part, result)),
        }
    }

    fn of_macro(&mut self, expanded: &ComprehensionExpr, result: bool) -> Vec<Doubt> {
        let list = &expanded.iter_range;
        let condition = match (Macro::of(expanded), result) {
            (Macro::Bind, _) => {
                let (name, value) = (expanded.accu_var.clone(), expanded.accu_init.clone());
                let binding = Binding { name, value, is_loop_variable: false };
                return self.with(binding, &expanded.result, result);
            }
            (Macro::All { condition }, true) | (Macro::Exists { condition }, false) => condition,
            _ => return Vec::new(),
        };

        let PartValue::Number(size) = self.value(&call("size", vec![list.clone()])) else {
            return Vec::new();
        };
        if size == 0 {
            // An empty list inside each object, such as its tolerations, is a real finding.
            let is_nested = self.bindings.iter().any(|binding| binding.is_loop_variable);
            let is_doubtful = if result {
                !is_nested || kind_of(list, &[]).is_some()
            } else {
                self.has_never_matched(list)
            };
            return Vec::from_iter(is_doubtful.then_some(Doubt::EmptyList));
        }

        let each = (0..size).take(PARTS_MAX).map(|index| {
            let index = node(Expr::Literal(LiteralValue::Int(index.into())));
            let value = call(INDEX, vec![list.clone(), index]);
            let binding =
                Binding { name: expanded.iter_var.clone(), value, is_loop_variable: true };
            self.with(binding, condition, result)
        });
        // The author has named each element of a literal list, but not each node or namespace.
        if matches!(list.expr, Expr::List(_)) {
            each.flatten().collect()
        } else {
            unless_one_is_sound(each)
        }
    }

    fn with(&mut self, binding: Binding, part: &IdedExpr, result: bool) -> Vec<Doubt> {
        self.bindings.push(binding);
        let doubts = self.doubts(part, result);
        self.bindings.pop();
        doubts
    }

    /// Evaluates a part inside a `cel.bind` for each variable in scope.
    fn value(&self, part: &IdedExpr) -> PartValue {
        let bound = self.bindings.iter().rfold(part.clone(), |result, binding| {
            node(Expr::Comprehension(Box::new(ComprehensionExpr {
                iter_range: node(Expr::List(ListExpr::new(Vec::new()))),
                iter_var: String::new(),
                iter_var2: None,
                accu_var: binding.name.clone(),
                accu_init: binding.value.clone(),
                loop_cond: node(Expr::Literal(LiteralValue::Boolean(false.into()))),
                loop_step: node(Expr::Ident(binding.name.clone())),
                result,
            })))
        });
        self.expression.value_of_part(&bound, self.resolver)
    }

    fn of_condition(&self, part: &IdedExpr, result: bool) -> Option<Doubt> {
        if let Some(target) = tested_for_existence(part).filter(|_| !result) {
            let kinds = Kind::all().filter(|kind| namesake::is_confusable(&target, *kind));
            let objects = kinds.flat_map(|kind| self.resolver.cluster.objects(kind));
            return namesake::find(&target, objects.map(|object| object.key()), self.scenario);
        }

        let (operator, operands) = operation(part)?;
        if let Some(doubt) = operands.iter().find_map(|operand| self.of_count(operand)) {
            return Some(doubt);
        }

        let (operand, values) = comparison(part)?;
        let is_different = result == (operator == NOT_EQUALS);
        let subject = Subject::of(operand, &[]).filter(|_| is_different)?;
        self.of_difference(subject, &values)
    }

    /// Checks whether an operand counts something in Pods that do not exist, or have not started.
    fn of_count(&self, operand: &IdedExpr) -> Option<Doubt> {
        if let Expr::Call(size) = &operand.expr
            && size.func_name == "size"
        {
            // The size of the unfiltered list is the way to assert that there are no Pods.
            let list = size.target.as_deref().or(size.args.first())?;
            let is_filtered = unfiltered(list) != list;
            return (is_filtered && self.has_never_matched(list)).then_some(Doubt::EmptyList);
        }

        let Subject { target, field, .. } = Subject::of(operand, &[])?;
        let target = target.filter(|_| matches!(field, Field::Restarts | Field::Pending))?;
        let object = self.object(&target, &field)?;
        let pods = Vec::from_iter(pods_of(object, self.resolver.observed));

        if pods.is_empty() {
            let is_intended = field == Field::Pending && wants_no_pods(object);
            let is_expected = is_intended || self.expects_no_pods(&target);
            return (!is_expected).then(|| Doubt::NoPods { object: target.to_string() });
        }
        let is_idle = field == Field::Restarts && !pods.into_iter().any(has_started);
        (is_idle && !self.reads_state_of(&target))
            .then(|| Doubt::NotStarted { object: target.to_string() })
    }

    /// Checks why a field differs from all `values`.
    fn of_difference(&self, mut subject: Subject, values: &[Argument]) -> Option<Doubt> {
        let target = subject.target.clone()?;
        let object = self.object(&target, &subject.field)?;
        let has = |text: &str| values.contains(&Argument::Text(text.to_owned()));

        // The kind of a bare name is known only now.
        if subject.kind.replace(object.kind()).is_none() {
            let first = values.first()?;
            if let Some(doubt) = possible_values::impossibility(&subject, first) {
                return Some(doubt);
            }
        }

        match subject.field.read(&target, self.resolver.observed) {
            Reading::Text(status) if subject.field == Field::Status => {
                let hidden = match object {
                    Object::Pod(pod) => Some(pod.phase()).filter(|phase| *phase == "Failed"),
                    _ => status.strip_suffix(CORDONED).filter(|state| *state != "Ready"),
                };
                let is_ruled_out = hidden.is_some_and(has);
                is_ruled_out.then(|| Doubt::OtherStatus { object: target.to_string(), status })
            }
            Reading::Text(encoded) if possible_values::is_encoded(&subject) => {
                let decoded = BASE64_STANDARD.decode(encoded).ok()?;
                has(&String::from_utf8_lossy(&decoded)).then_some(Doubt::NotBase64)
            }
            Reading::Unset if subject.field.pointer()? == "/spec/nodeName" => (!self
                .reads_state_of(&target))
            .then(|| Doubt::NotStarted { object: target.to_string() }),
            _ => None,
        }
    }

    fn object(&self, target: &Target, field: &Field) -> Option<&Object> {
        match target.find(&field.kinds_of(target), self.resolver.observed) {
            Lookup::Found(object) => Some(object),
            Lookup::Missing | Lookup::Ambiguous => None,
        }
    }

    /// Whether a list selects Pods by labels that no Pod has, or had when its container exited.
    fn has_never_matched(&self, list: &IdedExpr) -> bool {
        let all = unfiltered(list);
        let Some(Call::List { kind: Kind::Pod, namespace, selector }) = lookup(all) else {
            return false;
        };
        if selector.is_empty()
            || self.value(&call("size", vec![all.clone()])) != PartValue::Number(0)
        {
            return false;
        }

        let pods = PodFilter::Labelled(selector);
        let mut exits = self.resolver.observed.exits().with_workloads();
        !exits.any(|(exit, _)| exit.matches(&namespace, &pods))
    }

    /// Whether the check itself says that the workload has no Pods, as `ready: 0` does.
    fn expects_no_pods(&self, target: &Target) -> bool {
        self.fields_of(target).any(|field| {
            let pointer = field.pointer().unwrap_or_default().to_lowercase();
            let is_count = *field == Field::Ready || pointer.ends_with("replicas");
            let reading = field.read(target, self.resolver.observed);
            is_count && matches!(reading, Reading::Number(0) | Reading::Unset)
        })
    }

    /// Whether the check also tests how far the object's Pods have started.
    fn reads_state_of(&self, target: &Target) -> bool {
        self.fields_of(target).any(|field| {
            matches!(field, Field::Status | Field::Ready | Field::Pending)
                || field.pointer().is_some_and(|pointer| pointer == "/status/phase")
        })
    }

    fn fields_of<'s>(&'s self, wanted: &'s Target) -> impl Iterator<Item = &'s Field> {
        self.expression.dependencies.lookups.iter().filter_map(move |call| match call {
            Call::Field { target, field, .. } if target.name == wanted.name => Some(field),
            _ => None,
        })
    }
}

/// One alternative without a doubt justifies the result.
fn unless_one_is_sound(alternatives: impl Iterator<Item = Vec<Doubt>>) -> Vec<Doubt> {
    let all: Option<Vec<_>> =
        alternatives.map(|doubts| (!doubts.is_empty()).then_some(doubts)).collect();
    all.unwrap_or_default().concat()
}

/// Whether a workload is scaled to zero, or is a Job that is not running.
fn wants_no_pods(workload: &Object) -> bool {
    let manifest = workload.to_value();
    manifest["spec"]["replicas"] == 0
        || manifest["spec"]["suspend"] == true
        || manifest["status"]["completionTime"].is_string()
}

fn has_started(pod: &Pod) -> bool {
    let status = pod.status.expanded();
    let mut containers =
        status.init_container_statuses.iter().flatten().chain(pod.container_statuses());
    containers.any(|container| {
        let mut states = container.state.iter().chain(&container.last_state);
        states.any(|state| state.running.is_some() || state.terminated.is_some())
    })
}

fn node(expr: Expr) -> IdedExpr {
    IdedExpr { id: 0, expr }
}

fn call(name: &str, args: Vec<IdedExpr>) -> IdedExpr {
    node(Expr::Call(CallExpr { func_name: name.to_owned(), target: None, args }))
}
