//! The functions that goals may call, and how their arguments are parsed. The type check, the
//! evaluation and the documentation use the same table.

use std::collections::BTreeMap;

use podlab_model::{Kind, Selector, suggest};

/// Separates a function from its arguments in the variable name of [`encode`].
const SEPARATOR: char = '\u{1f}';

/// A function that goals may call.
#[derive(Clone, Copy, Debug)]
pub struct Function {
    pub name: &'static str,
    pub usage: &'static str,
    pub about: &'static str,
    /// Whether it is called on a value: `load('shop').lostSince(30)`.
    pub is_method: bool,
    /// The smallest and largest number of arguments.
    pub arity: (usize, usize),
}

const fn function(
    name: &'static str,
    arity: (usize, usize),
    usage: &'static str,
    about: &'static str,
) -> Function {
    Function { name, usage, about, is_method: false, arity }
}

const fn method(
    name: &'static str,
    arity: (usize, usize),
    usage: &'static str,
    about: &'static str,
) -> Function {
    Function { name, usage, about, is_method: true, arity }
}

/// The functions of goals. Not listed: those of CEL itself, and the plurals of the kinds, such as
/// `pods('default')`, `pods('default','app=web')`, `nodes()`, `nodes('zone=a')`,
/// `resourcequotas('team')`.
pub const FUNCTIONS: &[Function] = &[
    function(
        "get",
        (2, 3),
        "get('Deployment', 'default', 'web')",
        "one object; the goal is not reached while it does not exist",
    ),
    function("list", (1, 3), "list('Pod', 'default', 'app=web')", "objects of a kind"),
    function("exists", (2, 3), "exists('Service', 'default', 'web')", "whether an object exists"),
    function(
        "events",
        (1, 2),
        "events('default', 'FailedScheduling')",
        "the Events of a namespace, optionally only those with one reason",
    ),
    function(
        "quota",
        (2, 2),
        "quota('team', 'limits')",
        "a ResourceQuota with `used` and `hard` in thousandths",
    ),
    function(
        "load",
        (1, 1),
        "load('shop')",
        "the outcomes of a client's requests: total, ok, lost, refused, reset, timedOut, denied, untrusted, wrong, noName",
    ),
    method(
        "lostSince",
        (1, 1),
        "load('shop').lostSince(30)",
        "how many requests were lost in the last N seconds",
    ),
    method(
        "totalSince",
        (1, 1),
        "load('shop').totalSince(30)",
        "how many requests were sent in the last N seconds",
    ),
    function(
        "components",
        (0, 1),
        "components('kube-scheduler')",
        "the components: component, node, up, leads",
    ),
    function(
        "leader",
        (1, 1),
        "leader('kube-scheduler')",
        "the machine whose scheduler, controller manager or etcd leads; empty when none does",
    ),
    function(
        "etcd",
        (0, 0),
        "etcd()",
        "the store: members (name, up, role, term, voter, dbSize, inUse, quota), up, size (voters), leader, quorum, snapshots",
    ),
    function(
        "hall",
        (0, 0),
        "hall()",
        "the hall: failed, off (names of equipment), down (names of servers), broken, repaired, autoRepair, boards, disks",
    ),
    function(
        "racks",
        (0, 0),
        "racks()",
        "the racks of the hall: number, row, pdu, powered, cooled, celsius, load, loss",
    ),
    function(
        "servers",
        (0, 0),
        "servers()",
        "the servers of the hall: name, rack, state, kernel, load",
    ),
    function(
        "problems",
        (0, 0),
        "problems()",
        "what is wrong with the control plane: kind, component, node",
    ),
    function(
        "exits",
        (1, 2),
        "exits('default', 'app=web')",
        "how containers ended: pod, container, code, reason, deleted, seconds",
    ),
    function(
        "alerts",
        (0, 1),
        "alerts('ShopDown')",
        "the alerts that a Prometheus has raised, oldest first: name, summary, firing, fired, ended, since (seconds since the cluster started; -1 if it has not happened)",
    ),
    function(
        "can",
        (3, 4),
        "can('dana', 'list', 'pods', 'shop')",
        "whether a context or user is allowed to do this; for a webhook, its last decision is used",
    ),
    function(
        "whoami",
        (0, 1),
        "whoami('dana')",
        "the user that a context (by default the current one) authenticates as; empty for 401",
    ),
    function(
        "listed",
        (1, 1),
        "listed('dana')",
        "how many objects the last list of a user read, under flow control",
    ),
    function("logs", (2, 3), "logs('default', 'web-1')", "what a container has written so far"),
    function(
        "file",
        (4, 4),
        "file('default', 'web-1', 'web', '/data/a')",
        "what is in a file of a running container",
    ),
    function(
        "written",
        (4, 4),
        "written('default', 'web-1', 'web', '/data/a')",
        "when a file of a running container was last written, in seconds since the cluster started, like an object's `created`",
    ),
    function("now", (0, 0), "now()", "seconds since the cluster started"),
    function(
        "step_began",
        (0, 0),
        "step_began()",
        "when the current step began, for comparison with an object's `created`",
    ),
    function("since_arrival", (0, 0), "since_arrival()", "seconds since the learner arrived"),
    function("milli", (1, 1), "milli('500m')", "a quantity in thousandths"),
    function("amount", (1, 1), "amount('1Gi')", "a quantity as a whole number"),
];

/// Functions of CEL itself.
pub(super) const STANDARD: &[&str] = &[
    "size",
    "contains",
    "startsWith",
    "endsWith",
    "string",
    "int",
    "uint",
    "double",
    "bytes",
    "bool",
    "type",
    "dyn",
    "max",
    "min",
];

/// A call with parsed arguments.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Call {
    List { kind: Kind, namespace: String, selector: Selector },
    Get { kind: Kind, namespace: String, name: String },
    Exists { kind: Kind, namespace: String, name: String },
    Events { namespace: String, reason: Option<String> },
    Load(String),
    LoadSince { load: String, seconds: u64, lost_only: bool },
    Components(Option<String>),
    Leader(String),
    Etcd,
    Hall,
    Racks,
    Servers,
    Problems,
    Exits { namespace: String, pods: PodFilter },
    Alerts(Option<String>),
    Can { who: String, verb: String, kind: Kind, namespace: String },
    WhoAmI(Option<String>),
    Listed(String),
    Logs { namespace: String, pod: String, container: Option<String> },
    File { namespace: String, pod: String, container: String, path: String },
    Written { namespace: String, pod: String, container: String, path: String },
    Now,
    StepBegan,
    SinceArrival,
    Milli(i64),
    Amount(i64),
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum PodFilter {
    All,
    Named(String),
    Labelled(Selector),
}

impl PodFilter {
    pub(super) fn matches(&self, name: &str, labels: &BTreeMap<String, String>) -> bool {
        match self {
            Self::All => true,
            Self::Named(wanted) => wanted == name,
            Self::Labelled(selector) => selector.matches(labels),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Argument {
    Text(String),
    Number(i64),
}

/// The arity of a function: one of [`FUNCTIONS`] or the plural of a kind.
pub(super) fn find(name: &str, is_method: bool) -> Option<(usize, usize)> {
    if let Some(known) =
        FUNCTIONS.iter().find(|known| known.name == name && known.is_method == is_method)
    {
        return Some(known.arity);
    }
    Kind::all().any(|kind| kind.plural() == name && !is_method).then_some((0, 2))
}

/// The names of all functions, those of CEL included.
pub(super) fn names(is_method: bool) -> impl Iterator<Item = &'static str> {
    let own =
        FUNCTIONS.iter().filter(move |known| known.is_method == is_method).map(|known| known.name);
    let plurals = Kind::all().map(Kind::plural).filter(move |_| !is_method);
    own.chain(plurals).chain(STANDARD.iter().copied())
}

/// A call as the name of a variable: CEL functions get their result by asking the
/// [`Resolver`](super::resolver::Resolver) for that variable.
pub(super) fn encode(name: &str, arguments: &[Argument]) -> String {
    let mut key = name.to_owned();
    key.push(SEPARATOR);
    for argument in arguments {
        match argument {
            Argument::Text(text) => key.push_str(&format!("t{text}")),
            Argument::Number(number) => key.push_str(&format!("n{number}")),
        }
        key.push(SEPARATOR);
    }
    key
}

/// The inverse of [`encode`]; `None` for the name of an ordinary variable.
pub(super) fn decode(key: &str) -> Option<Call> {
    let mut parts = key.strip_suffix(SEPARATOR)?.split(SEPARATOR);
    let name = parts.next()?;

    let arguments: Vec<Argument> = parts.map(decode_argument).collect::<Option<_>>()?;
    Call::new(name, &arguments).ok()
}

/// The first letter tells a text from a number.
fn decode_argument(part: &str) -> Option<Argument> {
    match part.split_at_checked(1)? {
        ("t", text) => Some(Argument::Text(text.to_owned())),
        ("n", number) => number.parse().ok().map(Argument::Number),
        _ => None,
    }
}

impl Call {
    pub(super) fn new(name: &str, arguments: &[Argument]) -> Result<Self, String> {
        let reader = ArgumentReader { name, arguments };
        // `events` takes a reason where the other plurals take a selector.
        if let Some(kind) = Kind::all().find(|kind| kind.plural() == name && *kind != Kind::Event) {
            return reader.list(kind, 0);
        }

        Ok(match name {
            "list" => return reader.list(reader.kind(0)?, 1),
            "get" => {
                let (kind, namespace, name) = reader.object()?;
                Self::Get { kind, namespace, name }
            }
            "exists" => {
                let (kind, namespace, name) = reader.object()?;
                Self::Exists { kind, namespace, name }
            }
            "quota" => Self::Get {
                kind: Kind::ResourceQuota,
                namespace: reader.text(0)?,
                name: reader.text(1)?,
            },
            "events" => Self::Events { namespace: reader.text(0)?, reason: reader.text(1).ok() },
            "alerts" => Self::Alerts(reader.text(0).ok()),
            "load" => Self::Load(reader.text(0)?),
            "lostSince" => Self::LoadSince {
                load: reader.text(0)?,
                seconds: reader.seconds(1)?,
                lost_only: true,
            },
            "totalSince" => Self::LoadSince {
                load: reader.text(0)?,
                seconds: reader.seconds(1)?,
                lost_only: false,
            },
            "components" => Self::Components(reader.component(0, true)?),
            "leader" => Self::Leader(reader.component(0, false)?.unwrap_or_default()),
            "etcd" => Self::Etcd,
            "hall" => Self::Hall,
            "racks" => Self::Racks,
            "servers" => Self::Servers,
            "problems" => Self::Problems,
            "exits" => Self::Exits { namespace: reader.text(0)?, pods: reader.pods(1)? },
            "can" => Self::Can {
                who: reader.text(0)?,
                verb: reader.text(1)?,
                kind: reader.kind(2)?,
                namespace: reader.text(3).unwrap_or_default(),
            },
            "whoami" => Self::WhoAmI(reader.text(0).ok()),
            "listed" => Self::Listed(reader.text(0)?),
            "logs" => Self::Logs {
                namespace: reader.text(0)?,
                pod: reader.text(1)?,
                container: reader.text(2).ok(),
            },
            "file" => Self::File {
                namespace: reader.text(0)?,
                pod: reader.text(1)?,
                container: reader.text(2)?,
                path: reader.text(3)?,
            },
            "written" => Self::Written {
                namespace: reader.text(0)?,
                pod: reader.text(1)?,
                container: reader.text(2)?,
                path: reader.text(3)?,
            },
            "step_began" => Self::StepBegan,
            "now" => Self::Now,
            "since_arrival" => Self::SinceArrival,
            "milli" => Self::Milli(reader.quantity()?.milli_value()),
            "amount" => Self::Amount(reader.quantity()?.value()),
            _ => return Err(format!("there is no function {name}()")),
        })
    }
}

/// Reads arguments by position and reports errors with the usage of the function.
struct ArgumentReader<'a> {
    name: &'a str,
    arguments: &'a [Argument],
}

impl ArgumentReader<'_> {
    fn text(&self, index: usize) -> Result<String, String> {
        match self.arguments.get(index) {
            Some(Argument::Text(text)) => Ok(text.clone()),
            Some(Argument::Number(number)) => {
                Err(format!("{}(): write '{number}' in quotes", self.name))
            }
            None => Err(format!("{}() lacks an argument: {}", self.name, usage(self.name))),
        }
    }

    fn seconds(&self, index: usize) -> Result<u64, String> {
        match self.arguments.get(index) {
            Some(Argument::Number(number)) if *number >= 0 => Ok(number.unsigned_abs()),
            _ => Err(format!("{}() takes a number of seconds: {}", self.name, usage(self.name))),
        }
    }

    fn kind(&self, index: usize) -> Result<Kind, String> {
        let word = self.text(index)?;
        Kind::from_word(&word).ok_or_else(|| {
            let close = suggest::closest(&word, Kind::all().map(Kind::name));
            let hint = close.map_or(String::new(), |close| format!("; did you mean '{close}'?"));
            format!("{}(): there is no kind '{word}'{hint}", self.name)
        })
    }

    fn object(&self) -> Result<(Kind, String, String), String> {
        let kind = self.kind(0)?;
        if kind.is_namespaced() {
            return Ok((kind, self.text(1)?, self.text(2)?));
        }
        // Cluster-scoped kinds have no namespace, but an empty one may be written.
        let name = self.text(2).or_else(|_| self.text(1))?;
        Ok((kind, String::new(), name))
    }

    fn list(&self, kind: Kind, first: usize) -> Result<Call, String> {
        let mut namespace = self.text(first).unwrap_or_default();
        let mut selector = self.text(first + 1).unwrap_or_default();

        // A cluster-scoped kind takes its selector first, or after an empty namespace.
        if !kind.is_namespaced() {
            if selector.is_empty() {
                selector.clone_from(&namespace);
            }
            namespace.clear();
        }

        Ok(Call::List { kind, namespace, selector: self.selector(&selector)? })
    }

    fn selector(&self, text: &str) -> Result<Selector, String> {
        Selector::parse(text).map_err(|error| format!("{}(): {error}", self.name))
    }

    fn pods(&self, index: usize) -> Result<PodFilter, String> {
        Ok(match self.text(index) {
            Err(_) => PodFilter::All,
            Ok(text) if text.contains(['=', '!', ' ', ',']) => {
                PodFilter::Labelled(self.selector(&text)?)
            }
            Ok(name) => PodFilter::Named(name),
        })
    }

    fn component(&self, index: usize, is_optional: bool) -> Result<Option<String>, String> {
        let word = match self.text(index) {
            Ok(word) => word,
            Err(_) if is_optional => return Ok(None),
            Err(error) => return Err(error),
        };

        let known = podlab_cluster::ComponentName::ALL.map(podlab_cluster::ComponentName::as_str);
        if known.contains(&word.as_str()) {
            return Ok(Some(word));
        }

        let close = suggest::closest(&word, known).map_or_else(|| known.join(", "), str::to_owned);
        Err(format!("{}(): there is no component '{word}'; did you mean {close}?", self.name))
    }

    fn quantity(&self) -> Result<podlab_model::Quantity, String> {
        let text = self.text(0)?;
        text.parse().map_err(|_| {
            format!("{}(): '{text}' is no quantity; write it like 500m, 4, 8Gi", self.name)
        })
    }
}

pub(super) fn usage(name: &str) -> String {
    let known = FUNCTIONS.iter().find(|known| known.name == name);
    known.map_or_else(
        || format!("{name}('namespace', 'label=value')"),
        |known| known.usage.to_owned(),
    )
}
