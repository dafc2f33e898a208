//! Compiles and evaluates CEL expressions.

use std::collections::BTreeMap;
use std::sync::Arc;

use cel::common::ast::{CallExpr, Expr, IdedExpr};
use cel::common::types::{CelBool, CelInt, CelString};
use cel::common::value::{CowVal, Val};
use cel::{Context, ExecutionError, FunctionContext, Program, Value};
use podlab_cluster::Cluster;
use podlab_engine::SortedSet;

use podlab_model::{Kind, Meta, Pod};

use super::breakdown::PartValue;
use super::call::{self, Argument, Call, PodFilter};
use super::demands::{self, Demand};
use super::doubt::Doubt;
use super::environment::ENVIRONMENT;

use super::resolver::Resolver;
use super::target::Target;
use super::type_check::TypeCheck;
use super::{possible_values, without_pods};
use crate::lesson::Lesson;
use crate::scoring::Scoring;

/// The fields of `load()` that grow while the servers of a healthy cluster are still starting.
const FAILURE_COUNTS: [&str; 5] = ["lost", "noName", "refused", "reset", "timedOut"];

/// A compiled and type-checked CEL expression.
#[derive(Clone, Debug)]
pub struct Expression {
    body: Body,
    pub(super) dependencies: Dependencies,
}

#[derive(Clone, Debug)]
enum Body {
    Whole(Arc<Program>),
    /// All have to be true. Unless they are independent, the first that is not ends the evaluation.
    Parts(Vec<Arc<Program>>, Scoring),
}

/// What an expression reads; while none of it changes, its value does not either.
#[derive(Clone, Debug, Default)]
pub(super) struct Dependencies {
    pub(super) kinds: SortedSet<Kind>,
    pub(super) exits: bool,
    /// Whether it reads something that changes with the clock, or is not in etcd.
    pub(super) clock: bool,
    /// Whether it reads files of the workstation.
    pub(super) files: bool,
    pub(super) scripts: SortedSet<String>,
    functions: SortedSet<String>,
    loads: SortedSet<String>,
    /// Namespaces, names and selectors.
    object_names: SortedSet<String>,
    /// Its calls that list or get objects.
    pub(super) lookups: Vec<Call>,
    /// The Pods that it names, by namespace.
    pods: Vec<(String, PodFilter)>,
}

/// An expression that does not compile.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct ExpressionError {
    pub message: String,
    /// Line within the expression, from 1.
    pub line: usize,
    /// Column within that line, from 1.
    pub column: usize,
    /// What to write instead.
    pub hint: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    Holds,
    /// It is false, or what it reads does not exist yet.
    Fails,
    /// It cannot be evaluated: a mistake of the scenario's author.
    Broken(String),
}

impl Expression {
    /// Compiles and checks an expression.
    ///
    /// # Errors
    /// With the place within the expression and, where there is one, a suggestion.
    pub(crate) fn compile(source: &str) -> Result<Self, ExpressionError> {
        let program = ENVIRONMENT.compile(source).map_err(|errors| {
            let first = errors.errors.first();
            let (line, column) = first.map_or((1, 1), |error| error.pos);
            let place = |at: isize| usize::try_from(at).unwrap_or(1).max(1);
            let line = place(line);
            let column = place(column);
            let (message, hint) = syntax_error(source, line, column);
            ExpressionError { message, line, column, hint: hint.map(str::to_owned) }
        })?;
        TypeCheck::run(&program, source)?;

        let mut dependencies = Dependencies::default();
        collect_dependencies(program.expression(), &mut dependencies);
        Ok(Self { body: Body::Whole(Arc::new(program)), dependencies })
    }

    /// The expression of a goal with these parts.
    pub(crate) fn of_parts(parts: &[Arc<Self>], scoring: Scoring) -> Self {
        let programs: Vec<_> = parts.iter().flat_map(|part| part.programs()).cloned().collect();
        let mut dependencies = Dependencies::default();
        for program in &programs {
            collect_dependencies(program.expression(), &mut dependencies);
        }
        Self { body: Body::Parts(programs, scoring), dependencies }
    }

    fn programs(&self) -> &[Arc<Program>] {
        match &self.body {
            Body::Whole(program) => std::slice::from_ref(program),
            Body::Parts(programs, _) => programs,
        }
    }

    pub(super) fn trees(&self) -> impl Iterator<Item = &IdedExpr> {
        self.programs().iter().map(|program| program.expression())
    }

    /// Its comparisons with a value that cannot occur.
    pub(crate) fn impossible_values(&self) -> Vec<Doubt> {
        let mut doubts = Vec::new();
        for tree in self.trees() {
            possible_values::collect(tree, &mut doubts);
        }
        doubts
    }

    /// The objects that it requires to be absent.
    pub(crate) fn absences(&self) -> impl Iterator<Item = Target> {
        self.trees().flat_map(without_pods::absences)
    }

    /// Whether these expressions test Pods, and all hold if there are none.
    pub(crate) fn hold_without_pods(all: &[&Self]) -> bool {
        without_pods::holds_without_pods(all.iter().flat_map(|expression| expression.trees()))
    }

    pub(crate) fn kinds(&self) -> impl Iterator<Item = Kind> {
        self.dependencies.kinds.iter().copied()
    }

    pub(crate) fn loads(&self) -> impl Iterator<Item = &String> {
        self.dependencies.loads.iter()
    }

    /// Whether it reads a client's failures from before the learner arrived, as `load('shop').lost`
    /// does.
    pub(crate) fn counts_early_failures(&self) -> bool {
        self.programs().iter().any(|program| counts_early_failures(program.expression()))
    }

    /// Whether it reads the `at` of an exit, which counts from the arrival, beside an instant that
    /// counts from the start of the cluster.
    pub(crate) fn mixes_clocks(&self) -> bool {
        let reads = |field| self.programs().iter().any(|it| reads_field(it.expression(), field));
        let calls = |function: &str| self.dependencies.functions.contains(function);
        let has_other_clock =
            ["now", "step_began", "written"].into_iter().any(calls) || reads("created");
        self.dependencies.exits && reads("at") && has_other_clock
    }

    /// Its value in a running lesson, of whose goals it need not be one.
    pub(crate) fn try_in(
        &self,
        lesson: &Lesson,
        cluster: &Cluster,
    ) -> Result<serde_json::Value, String> {
        let observed = &lesson.observed().widened_for(self, cluster);
        let resolver = Resolver { cluster, observed, arrived_at: lesson.arrived_at() };
        let mut context = Context::with_env(Arc::clone(&ENVIRONMENT));
        register_functions(&mut context, &self.dependencies.functions)?;
        context.set_variable_resolver(&resolver);

        match Value::resolve_val(self.programs()[0].expression(), &context) {
            Ok(value) => podlab_model::cel::value::to_json(&*value)
                .ok_or_else(|| format!("a {} cannot be printed", value.get_type().name())),
            Err(ExecutionError::NoSuchKey(_) | ExecutionError::IndexOutOfBounds(_)) => {
                Err("what it reads does not exist, so as a goal it is false".to_owned())
            }
            Err(error) => Err(error.to_string()),
        }
    }

    pub(crate) fn scripts(&self) -> impl Iterator<Item = &String> {
        self.dependencies.scripts.iter()
    }

    /// Whether its value may depend on the files of the workstation.
    pub(crate) fn may_read_files(&self) -> bool {
        self.dependencies.files || !self.dependencies.scripts.is_empty()
    }

    pub(crate) fn object_names(&self) -> impl Iterator<Item = &String> {
        self.dependencies.object_names.iter()
    }

    pub(crate) fn demands(&self) -> Vec<Demand> {
        let mut found = Vec::new();
        for program in self.programs() {
            demands::collect(program.expression(), &mut found);
        }
        found
    }

    pub(crate) fn is_about(&self, pod: &Pod) -> bool {
        let meta = &pod.metadata;
        self.dependencies.pods.iter().any(|(namespace, pods)| {
            let is_in_namespace = namespace.is_empty() || *namespace == meta.namespace();
            is_in_namespace
                && pods
                    .matches(meta.name(), meta.common().labels.as_ref().unwrap_or(&BTreeMap::new()))
        })
    }

    /// The verdict and, for a goal with parts, the indices of those that were found not to hold.
    pub(super) fn evaluate(&self, resolver: &Resolver<'_>) -> (Verdict, Vec<usize>) {
        let (value, failing) = self.run(resolver);
        let verdict = match value {
            PartValue::Flag(true) => Verdict::Holds,
            // A missing object is no error: the goal is not reached yet.
            PartValue::Flag(false) | PartValue::Missing => Verdict::Fails,
            PartValue::Broken(error) => Verdict::Broken(error),
            _ => Verdict::Broken("the expression must be true or false".into()),
        };
        (verdict, failing)
    }

    pub(super) fn value(&self, resolver: &Resolver<'_>) -> PartValue {
        self.run(resolver).0
    }

    /// Evaluates a tree that calls no other podlab functions than this expression does.
    pub(super) fn value_of_part(&self, part: &IdedExpr, resolver: &Resolver<'_>) -> PartValue {
        let mut context = Context::with_env(Arc::clone(&ENVIRONMENT));
        if let Err(error) = register_functions(&mut context, &self.dependencies.functions) {
            return PartValue::Broken(error);
        }
        context.set_variable_resolver(resolver);
        value_of(part, &context)
    }

    fn run(&self, resolver: &Resolver<'_>) -> (PartValue, Vec<usize>) {
        let mut context = Context::with_env(Arc::clone(&ENVIRONMENT));
        if let Err(error) = register_functions(&mut context, &self.dependencies.functions) {
            return (PartValue::Broken(error), Vec::new());
        }
        context.set_variable_resolver(resolver);

        match &self.body {
            Body::Whole(program) => (value_of(program.expression(), &context), Vec::new()),
            // A part that cannot be evaluated does not hold: it may have read what a learner wrote.
            Body::Parts(programs, scoring) => {
                let fails = |index: &usize| {
                    value_of(programs[*index].expression(), &context) != PartValue::Flag(true)
                };
                let most = if *scoring == Scoring::Independent { programs.len() } else { 1 };
                let failing: Vec<usize> = (0..programs.len()).filter(fails).take(most).collect();
                (PartValue::Flag(failing.is_empty()), failing)
            }
        }
    }
}

fn value_of(tree: &IdedExpr, context: &Context<'_, '_>) -> PartValue {
    match Value::resolve_val(tree, context) {
        Ok(value) => match (value.downcast_ref::<CelBool>(), argument(&*value)) {
            (Some(flag), _) => PartValue::Flag(*flag.inner()),
            (_, Some(Argument::Number(number))) => PartValue::Number(number),
            (_, Some(Argument::Text(text))) => PartValue::Text(text),
            _ => PartValue::Other,
        },
        Err(ExecutionError::NoSuchKey(_) | ExecutionError::IndexOutOfBounds(_)) => {
            PartValue::Missing
        }
        Err(error) => PartValue::Broken(error.to_string()),
    }
}

/// The parser's own messages name its tokens, so the message is made from what stands at the place
/// of the error.
fn syntax_error(source: &str, line: usize, column: usize) -> (String, Option<&'static str>) {
    let rest: String =
        source.lines().nth(line - 1).unwrap_or_default().chars().skip(column - 1).collect();
    let word: String = rest.chars().take_while(char::is_ascii_alphanumeric).collect();
    let token = if word.is_empty() { rest.chars().take(1).collect() } else { word };

    let hint = match token.to_lowercase().as_str() {
        "=" if rest.starts_with("=>") => Some("for example: pods('default').all(p, p.ready)"),
        "=" => Some("compare with `==`"),
        "&" | "and" => Some("write `&&` for and"),
        "|" | "or" => Some("write `||` for or"),
        "'" | "\"" => Some("a quote is not closed, or a comma is missing"),
        "‘" | "’" | "“" | "”" | "`" => Some("use straight quotes: 'web'"),
        "m" | "ki" | "mi" | "gi" => Some("write quantities like milli('500m') or amount('1Gi')"),
        "s" => Some("times are numbers of seconds, without a unit"),
        _ if source.split([' ', '(']).any(|word| word == "not") => Some("write `!` for not"),
        _ if source.matches('(').count() != source.matches(')').count() => {
            Some("the parentheses do not match")
        }
        _ => None,
    };

    let message = if token.is_empty() {
        "the expression is incomplete".to_owned()
    } else {
        format!("unexpected `{token}`")
    };
    (message, hint)
}

type Answer = Box<
    dyn for<'c, 'v> Fn(&mut FunctionContext<'c, 'v>) -> Result<CowVal<'c, 'v>, ExecutionError>
        + Send
        + Sync,
>;

/// Registers the functions that are called. Each asks the [`Resolver`] for a variable whose name
/// encodes the call.
fn register_functions(
    context: &mut Context<'_, '_>,
    called: &SortedSet<String>,
) -> Result<(), String> {
    let own = call::FUNCTIONS.iter().map(|known| known.name);
    let all = own.chain(Kind::all().filter(|kind| *kind != Kind::Event).map(Kind::plural));
    // `trim` is a method of texts too, so the environment has to declare it.
    for name in all.filter(|name| called.contains(*name) && *name != "trim") {
        let answer: Answer = Box::new(move |call| answer_call(name, call));
        context.add_function(name, answer).map_err(|error| error.to_string())?;
    }
    Ok(())
}

fn answer_call<'c, 'v>(
    name: &str,
    invocation: &mut FunctionContext<'c, 'v>,
) -> Result<CowVal<'c, 'v>, ExecutionError> {
    let mut arguments = Vec::with_capacity(invocation.args.len() + 1);
    if let Some(this) = &invocation.this {
        // The only methods are those of `load('name')`.
        let name = this
            .as_indexer()
            .ok_or_else(|| ExecutionError::function_error(name, "it belongs to load('name')"))?;
        let own = name.get(&CelString::from("name"))?;
        arguments.extend(argument(&*own));
    }

    for value in &invocation.args {
        let refused = || ExecutionError::function_error(name, "it takes strings and whole numbers");
        arguments.push(argument(&**value).ok_or_else(refused)?);
    }

    // The resolver can only say "no such variable", so wrong arguments are reported here.
    Call::new(name, &arguments).map_err(|error| ExecutionError::function_error(name, error))?;
    let answer = invocation.ptx.get_variable(call::encode(name, &arguments));
    answer.ok_or_else(|| ExecutionError::no_such_key(name))
}

fn argument(value: &dyn Val) -> Option<Argument> {
    let text =
        value.downcast_ref::<CelString<'_>>().map(|text| Argument::Text(text.inner().to_owned()));
    text.or_else(|| value.downcast_ref::<CelInt>().map(|number| Argument::Number(*number.inner())))
}

fn collect_dependencies(expression: &IdedExpr, dependencies: &mut Dependencies) {
    if let Expr::Call(call) = &expression.expr {
        add_call(call, dependencies);
    }
    for part in super::type_check::subexpressions(&expression.expr) {
        collect_dependencies(part, dependencies);
    }
}

fn reads_field(expression: &IdedExpr, field: &str) -> bool {
    let mut parts = super::type_check::subexpressions(&expression.expr).into_iter();
    matches!(&expression.expr, Expr::Select(select) if select.field == field)
        || parts.any(|part| reads_field(part, field))
}

fn counts_early_failures(expression: &IdedExpr) -> bool {
    if let Expr::Select(select) = &expression.expr
        && matches!(&select.operand.expr, Expr::Call(call) if call.func_name == "load")
    {
        return FAILURE_COUNTS.contains(&select.field.as_str());
    }
    super::type_check::subexpressions(&expression.expr).into_iter().any(counts_early_failures)
}

/// The namespace and the name or selector, unless the objects belong to Kubernetes itself.
pub(super) fn object_names(call: &Call) -> Option<[String; 2]> {
    let (namespace, name) = match call {
        Call::List { namespace, selector, .. }
        | Call::Exits { namespace, pods: PodFilter::Labelled(selector) } => {
            (namespace, selector.to_string())
        }
        Call::Get { namespace, name, .. }
        | Call::Exists { namespace, name, .. }
        | Call::Exits { namespace, pods: PodFilter::Named(name) }
        | Call::Logs { namespace, pod: name, .. }
        | Call::File { namespace, pod: name, .. }
        | Call::Written { namespace, pod: name, .. } => (namespace, name.clone()),
        Call::TargetExists(target) | Call::Field { target, .. } => {
            (&target.namespace.clone().unwrap_or_default(), target.name.clone())
        }
        _ => return None,
    };
    (!namespace.starts_with("kube-")).then(|| [namespace.clone(), name])
}

fn add_call(call: &CallExpr, dependencies: &mut Dependencies) {
    dependencies.functions.insert(call.func_name.clone());
    let arguments: Vec<Argument> = call.args.iter().map_while(super::type_check::literal).collect();
    let parsed = Call::new(&call.func_name, &arguments);
    dependencies.object_names.extend(parsed.iter().filter_map(object_names).flatten());
    let is_lookup =
        |call: &&Call| matches!(call, Call::List { .. } | Call::Get { .. } | Call::Field { .. });
    dependencies.lookups.extend(parsed.iter().filter(is_lookup).cloned());

    match parsed {
        Ok(Call::TargetExists(target)) if call.args.len() == 1 => {
            return dependencies.kinds.extend(target.kinds());
        }
        Ok(Call::Field { target, field, .. }) => {
            dependencies.kinds.extend(
                field.kinds_of(&target).into_iter().chain(field.source_kinds().iter().copied()),
            );
            dependencies.exits |= field.is_of_exit();
            let pods = PodFilter::OfWorkload(target.name);
            return dependencies.pods.push((target.namespace.unwrap_or_default(), pods));
        }
        Ok(Call::Load(name)) => {
            dependencies.loads.insert(name);
        }
        Ok(Call::Script(script)) => {
            dependencies.scripts.insert(script);
        }
        Ok(Call::List { kind: Kind::Pod, namespace, selector }) => {
            dependencies.pods.push((namespace, PodFilter::Labelled(selector)));
        }
        Ok(Call::Exits { namespace, pods }) => dependencies.pods.push((namespace, pods)),
        Ok(Call::Logs { namespace, pod, .. } | Call::File { namespace, pod, .. }) => {
            dependencies.pods.push((namespace, PodFilter::Named(pod)));
        }
        _ => {}
    }

    if let Some(kind) = Kind::all().find(|kind| kind.plural() == call.func_name) {
        dependencies.kinds.insert(kind);
    }

    match call.func_name.as_str() {
        "get" | "list" | "exists" => match call.args.first().and_then(super::type_check::literal) {
            Some(Argument::Text(word)) => dependencies.kinds.extend(Kind::from_word(&word)),
            // The kind is known only at run time, so all kinds have to be observed.
            _ => dependencies.kinds.extend(Kind::all()),
        },
        // Its arguments are known only at run time.
        "field" => {
            dependencies.kinds.extend(Kind::all());
            dependencies.exits = true;
        }
        "can" | "whoami" | "listed" => dependencies.clock = true,
        "quota" => {
            dependencies.kinds.insert(Kind::ResourceQuota);
        }
        "exits" => dependencies.exits = true,
        "file" | "file_exists" if call.args.len() == 1 => dependencies.files = true,
        "events" | "milli" | "amount" | "script" | "trim" => {}
        // Every other function of podlab reads something outside of etcd.
        name if call::FUNCTIONS.iter().any(|known| known.name == name) => dependencies.clock = true,
        _ => {}
    }
}
