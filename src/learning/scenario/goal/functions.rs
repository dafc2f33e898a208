//! The table of the functions that goals may call. The type check, the evaluation and the
//! documentation all use it.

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
    function(
        "exists",
        (1, 3),
        "exists('Service', 'default', 'web')",
        "whether an object exists; `exists('service/web')` names it as a check does",
    ),
    function(
        "field",
        (2, 3),
        "field('deployment/web', 'ready')",
        "the number or text that a check compares; a third argument replaces a field that is not set",
    ),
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
    method(
        "lostSinceArrival",
        (0, 0),
        "load('shop').lostSinceArrival()",
        "how many requests were lost since the learner arrived; use this in `always`",
    ),
    method(
        "totalSinceArrival",
        (0, 0),
        "load('shop').totalSinceArrival()",
        "how many requests were sent since the learner arrived",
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
        "the data centre: failed, off (names of equipment), down (names of servers), broken, repaired, autoRepair, boards, disks",
    ),
    function(
        "racks",
        (0, 0),
        "racks()",
        "the data centre's racks: number, row, pdu, powered, cooled, celsius, load, loss",
    ),
    function(
        "servers",
        (0, 0),
        "servers()",
        "the data centre's servers: name, rack, state, kernel, load",
    ),
    function(
        "machine",
        (1, 1),
        "machine('node-1')",
        "a machine's power, kernel and services: powered, bare, runtime, swap, forwarding, modules; swapAtBoot, forwardingAtBoot, modulesAtBoot",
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
        "how containers ended: pod, container, code, reason, deleted, seconds, log (its last 50 lines), ended (like `now()`), at (like `since_arrival()`)",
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
        "can_only",
        (1, 9),
        "can_only('dana', 'get,list pods in shop')",
        "whether a context or user may do no more than this, by all roles and bindings",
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
        (1, 4),
        "file('/opt/answer.txt')",
        "what is in a file of the workstation; `file('default', 'web-1', 'web', '/data/a')` reads one of a running container",
    ),
    function(
        "file_exists",
        (1, 1),
        "file_exists('/opt/answer.txt')",
        "whether the workstation has that file or folder",
    ),
    function(
        "script",
        (1, 1),
        "script('helm status web')",
        "whether a bash script exits with 0 in a copy of the cluster",
    ),
    function(
        "trim",
        (1, 1),
        "trim(file('/opt/answer.txt'))",
        "a text without the blanks and line ends around it",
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
