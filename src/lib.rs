//! podlab: a Kubernetes cluster in your terminal that you may break.
//!
//! It simulates a whole cluster, from etcd to the processes in its containers, in one program and
//! on a simulated clock. This page is the map of the repository.
//!
//! # The main subjects
//! `podlab run EXPERIMENT` prints what happens, and `podlab play LESSON` teaches it. Code is below
//! `src/`, tests are below `tests/it/`, and the pages that explain it are in `docs/how-it-works/`.
//!
//! | subject | experiment | lesson | code | tests | page |
//! |---|---|---|---|---|---|
//! | a Pod stays Pending | `pending-pod` | `pending-cpu` | `components/scheduler/plugins`, `components/scheduler/failure.rs`; its unit tests are in `components/scheduler/component/tests.rs` | `lab/catalogue.rs` | `scheduler.md` |
//! | a Pod gets SIGTERM | `pod-shutdown` | `sigterm` | `components/kubelet/container/kill.rs`, `machine/kernel/signals.rs` | `node/hooks.rs`, `shell/pid_one.rs`, `lab/accounts.rs` | `termination.md` |
//! | a Service finds its Pods | `broken-service` | `service` | `components/controllers/endpointslice`, `components/network/proxy` | `network/services.rs` | `network.md` |
//! | a volume keeps or loses data | `lost-volume` | `volume` | `components/controllers/volume_binder`, `components/kubelet/volume`, `components/storage` | `volumes/survival.rs`, `volumes/attachments.rs` | `storage.md` |
//! | a quota refuses a Pod | `full-quota` | `quota` | `api/apiserver/admission/resource_quota.rs` | `controllers/workloads.rs`, `controllers/quotas.rs` | `quotas.md` |
//! | masters fail over | `master-failover` | `ha-masters` | `api/etcd/raft`, `api/client/leader_election.rs` | `ha.rs` | `failover.md` |
//! | a node loses power | `bad-day` | `worker-dies` | `components/controllers/node_lifecycle`, `components/controllers/taint_eviction.rs` | `controllers/node_lifecycle.rs` | |
//! | a workshop | | | `learning/classroom`, `faces/class_server` | `classroom` | |
//! | writing a lesson | | | `learning/scenario` | `authoring` | |
//!
//! `cargo test` also runs each experiment against its expectations, in `tests/it/lab/experiments.rs`,
//! and solves most of these lessons, in `tests/it/lessons.rs`. Only `cargo test-all` runs a test that is marked
//! `#[slow]`.
//!
//! `learning/lab` causes these failures and measures what they cost. `scenarios/`, `assets/` and
//! `tests/` each have a `README.md` that says what is in them.
//!
//! # Using the library
//! Load a [scenario](scenario::Scenario), open a [session](session::Session) with a seed, give it
//! commands, and let simulated time pass:
//!
//! ```
//! use podlab::engine::SimDuration;
//! use podlab::session::Session;
//!
//! let text = r#"
//! apiVersion: podlab.dev/v1
//! kind: Scenario
//! metadata: {name: hello}
//! spec:
//!   title: Hello
//!   steps:
//!   - say: Start a web server.
//!     goal: {title: It is ready, expr: "pods('default', 'run=web').exists(p, p.ready)"}
//! "#;
//! let scenario = podlab::scenario::load("hello.yaml", text)?;
//! let mut session = Session::open(scenario.into(), 1)?;
//! assert!(!session.lesson().is_solved());
//!
//! session.kubectl("run web --image=nginx:1.27");
//! session.run_for(SimDuration::from_secs(20));
//! assert!(session.lesson().is_solved());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! `examples/grade.rs` grades a saved attempt, and `examples/break_a_node.rs` injects a fault and
//! reads the result. Only the paths under `podlab::` are promised to stay; the crates behind them,
//! such as `podlab-session`, may change in any release.
//!
//! # The architecture
//! A cluster is a value ([`cluster::Cluster`]) with one clock and
//! one agenda; a run is `(scenario, seed, inputs)` and nothing else, so it can be paused, stepped,
//! rewound, forked and asked *why*.
//!
//! # How one change travels
//! ```text
//! key │ script │ scenario step │ fault                each an Input, journalled with its instant
//!        └────────► session ────► cluster.step()      one signal at a time, each with its cause
//!   workstation: terminal ─► bash ─► kubectl, a process like any other
//!   kubectl ─► apiserver: authenticate · authorise · admit · default · validate
//!                └─► etcd: propose ─► Raft ─► revision n ─► watch cache ─► fan-out
//!                      ├─► controllers: informer ─► work queue ─► reconcile ─┐
//!                      ├─► scheduler: filter ─► score ─► bind ───────────────┤
//!                      ├─► kubelet: sync Pod ─► machine (processes) ─► status┤
//!                      ├─► network: endpoints ─► what each kube-proxy knows  │
//!                      └────────── all back through the API server ◄─────────┘
//!   every hop takes simulated time; every write, signal and exit records what caused it
//! ```
//!
//! # The way of a key, and of a click
//! ```text
//! a key in a terminal          a click in a terminal          a click on the web page
//! cli/event_loop.rs            cli/event_loop.rs              its button has a Command from Rust
//!   ▼ App::on                    ▼ App::on                      ▼ web/src/runtime.rs
//! tui/app/keyboard.rs          tui/app/mouse.rs               tui/app/web/execute.rs
//!   the shell or the keymap      the Target that was drawn      │
//!   │                            ▼ there: tui/app/click.rs      │
//!   └───────────────────────► an Action ◄───────────────────────┘
//!                                ▼ Screen::update, or else tui/app/default_action.rs
//!                             UiCommands ─► Ui::execute ─► an Input of the session, as above
//!
//! then learning/app works out what to show ─► Screen::paint draws cells and notes their Targets
//!                                          └► Screen::for_page gives the page data and buttons
//! ```
//!
//! # The layers, lowest first
//! Each folder of `src/` is a layer, and uses only those that stand above it in this table. Its
//! folders are crates: `src/base/engine` is `podlab-engine`. `machine` and `cluster` are one crate
//! each.
//!
//! | layer | crate | what it is |
//! |---|---|---|
//! | `base/`: has never heard of Kubernetes | [`engine`] | a discrete-event engine |
//! | | `yaml` | YAML, read and written as kubectl does it; the other layers know it as [`model::yaml`] |
//! | | `x509` | keys, certificates and their requests, for `openssl`, kubeadm, the signer and helm |
//! | | `gotemplate` | Go's `text/template`, for kubectl and helm |
//! | | `pflag` | command lines as Go's `pflag` reads them, into a struct of typed flags, for kubectl and every other program in Go |
//! | | `terminal` | an xterm as a value: what a terminal of the workstation shows, and the commands run in it |
//! | | `chrono_tz` | gives the dependency `cel` the time zones that podlab has anyway |
//! | `api/`: the objects, and the way to them | [`model`] | the API objects and what they mean; the only crate that names the wire types |
//! | | [`etcd`] | keys, revisions, transactions, leases, and the Raft group that replicates them |
//! | | [`printers`] | objects to table rows and `describe` text |
//! | | [`apiserver`] | the Kubernetes API; the only client of etcd |
//! | | [`client`] | what every component holds: informer, work queue, recorder, lease lock |
//! | `machine/` | [`machine`] | the computer under the kubelet: kernel, files, images, container runtime; it knows no program |
//! | `components/`: the clients of the API | [`scheduler`] [`controllers`] [`kubelet`] [`network`] [`storage`] [`monitoring`] | one file per plugin, controller, duty; they never import each other |
//! | | [`kubectl`] | the kubectl verbs, as resumable programs |
//! | | `host` | what a node has besides its kubelet: systemd, the journal, apt, kubeadm; it knows the cluster only as a `Link` |
//! | `guests/`: what runs on a machine | `shell`, `tools`, `sql`, `web` and others | each program is a [`Guest`](machine::guest::Guest) |
//! | | `helm`, `kubectl` | helm, which waits as a kubectl verb does; and the processes of both, with their files, streams and channel to the API |
//! | | `all` | the [`Registry`](machine::guest::Registry) in which the kernel finds them. Only this crate and `web/` depend on it: they [link](podlab_guests::link) it |
//! | `cluster/` | [`cluster`] | the composition root: boots the parts, carries signals, breaks things on purpose; it has the learner's [workstation](cluster::workstation) too |
//! | `learning/` | `explain` | what is wrong with an object, and what has led to it; it only reads a cluster, and tries remedies in a copy |
//! | | `picture` | a cluster as a matrix of workloads and nodes, in plain data that any face can draw |
//! | | [`scenario`] | lessons and experiments in YAML: load, lint, grade, test |
//! | | `import` | makes a lesson of a cluster's dump, finds the ways to deploy a repository, and exports a learner's shop |
//! | | [`session`] | the façade: one learner, one cluster, one journal |
//! | | `lab` | the recording of a run, the account of each failure in it, and the same failure with protections in copies of the cluster |
//! | | [`classroom`] | a class: its state, its protocol, the clients of seats and teacher |
//! | | [`app`](podlab_app) | what a learner can see and do: state, actions, keys, guidance, wording and the content of panes; it does not know ratatui |
//! | `faces/` | [`tui`] [`wire`] [`class_server`] [`cli`] | the screens and their stack, the Kubernetes API over HTTPS, a class over HTTPS, the arguments and the real terminal |
//! | | `fuzz` | seeded sessions in the app that look for bugs of podlab; only `cli` uses it |
//!
//! `web/`, beside `src/`, is one more face: the app as WebAssembly, and its page. Of the other faces
//! it uses only `tui`.
//!
//! # Where to add what
//! Each is one file among its like, and one line in the list that makes it known. A test tells of a
//! line that was forgotten.
//!
//! | to add | write | and put it into |
//! |---|---|---|
//! | a lesson | `scenarios/NAME.yaml`, by the schema of `podlab schema`; `podlab lint` and `podlab test` prove it | `assets/course.yaml`, a task in `assets/cards`, the table in `docs/reference/lessons.md` |
//! | an experiment | `scenarios/experiments/NAME.yaml`, with `expect` | its snapshot in `tests/it/lab/experiments.rs` |
//! | a field of lessons | a line in a struct of `learning/scenario/format/`; the schema and the lint follow from it | `docs/reference/scenarios.md` |
//! | a task or a question of exams, an incident of nights | an entry in `assets/pools/` | |
//! | an application or a kind of mistake for incidents | a file in `assets/incidents/applications/`, or a function in `learning/scenario/incident/` | `FILES` in `application.rs`, or `Operator` and `assets/incidents/words.yaml` |
//! | a failure of the lab | an entry in `assets/failures.yaml` | its symptom in `tests/it/lab/catalogue.rs`, the table in `docs/reference/failures.md` |
//! | a term of the reference | an entry in `assets/reference/`; tests apply its manifest | |
//! | an image | an entry in `assets/images/`, as `docs/reference/images.md` says | |
//! | a tool of containers, like `ls` | a file in `guests/tools/` with a function, or with a [`Guest`](machine::guest::Guest) if it takes time; a filter like `rev` goes into `guests/tools/filters/` | the table in `guests/tools/table.rs`, which also says which images have it; its options in `assets/tools.txt` |
//! | a server with code of its own, like nginx | a file in `guests/web/` or `guests/apps/` with a [`Guest`](machine::guest::Guest) | [`BuiltinKind`](machine::image::spec::BuiltinKind), `start_builtin` in `guests/all/lib.rs` |
//! | a kubectl verb | a file in `components/kubectl/cmd/` with its flags as a struct | the table in `commands/table.rs` beside it; an example and its flags in `assets/kubectl-help.txt` |
//! | a tool that administers a node, like `systemctl` | a file in `components/host/`; a `Request` in its `link.rs` for what only the cluster can do | `Tool` in `protocol.rs` and `begin_round` in `run.rs` beside it; the table in `guests/admin/lib.rs` |
//! | a controller | a file in [`controllers`] with a [`Controller`](client::Controller) | [`controllers::all`] |
//! | a scheduler plugin | a file in [`scheduler::plugins`] with a [`Plugin`](scheduler::framework::Plugin) | [`scheduler::plugins::default_set`], or [`optional_set`](scheduler::plugins::optional_set) if profiles have to ask for it |
//! | what the API server knows of a kind | a file in `api/apiserver/registry/` with a `Strategy` | the list in its `mod.rs`; columns in [`printers::table`] |
//! | a cause that *why* names | a finding of an examiner in `learning/explain/diagnosis/` | its three files in `assets/locales/why/` |
//! | something in the picture | its data in `learning/picture/`, its words in `learning/app/picture/`, its drawing in `faces/tui/matrix/` | `secrecy.rs`, if it is a reason that an exam must not show |
//! | a screen | its content in [`podlab_app::pane`], its drawing in [`podlab_tui::screen`] | [`ScreenName`](podlab_app::screen_name::ScreenName), its keys in [`podlab_app::keymap`] |
//! | something that a key does | an [`Action`](podlab_app::action::Action), and a [`UiCommand`](podlab_tui::UiCommand) if it changes more than its screen | [`podlab_app::keymap`], and `execute` in `faces/tui/app/ui.rs` |
//! | a part of a story, like a hint | a [`Part`](podlab_app::guidance::story::Part), in its place in `parts` | the `story.rs` of each face, which the compiler names |
//! | something that is not as in Kubernetes | a row in [`model::fidelity`] | `docs/how-it-works/fidelity.md` |
//!
//! # What is exported
//! This crate exports what podlab 0.3 did, as `podlab::engine` and so on, and nothing that is
//! newer. `exports.rs` lists the names. What a released version had, and podlab no longer uses,
//! lives in the `compat` module of its crate.
//!
//! # What is never here
//! - No component calls another: they write objects, others notice by watch.
//! - No wall clock, thread, environment or hash order below `session`; `.clippy.toml` makes them
//!   compile errors.
//! - No terminal, disk or socket outside `cli`, `wire` and `class_server`.
//! - No screen changes anything: drawing takes `&Session`.

mod compat;
mod exports;

pub use exports::*;

podlab_guests::link!();

/// Cargo only compiles examples. This runs them too, as modules, which need no program of their own.
#[cfg(doctest)]
#[doc = concat!(
    "```\n",
    "mod grade {\n", include_str!("../examples/grade.rs"), "pub fn run() { main().unwrap() } }\n",
    "mod fault {\n", include_str!("../examples/break_a_node.rs"), "pub fn run() { main().unwrap() } }\n",
    "grade::run();\nfault::run();\n",
    "```",
)]
struct Examples;
