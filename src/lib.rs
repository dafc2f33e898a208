//! podlab: a Kubernetes simulator for the terminal.
//!
//! It simulates a whole cluster, from etcd to container processes, in one program with a simulated
//! clock. This page is a guide to the source code.
//!
//! # The main subjects
//! Try a subject with `podlab run EXPERIMENT` or `podlab play LESSON`. Paths are relative to `src/`,
//! `tests/it/` and `docs/how-it-works/`.
//!
//! | Subject | Experiment | Lesson | Code | Tests | Page |
//! |---|---|---|---|---|---|
//! | Pending Pods | `pending-pod` | `pending-cpu` | `components/scheduler/plugins`, `components/scheduler/failure.rs`; unit tests in `components/scheduler/component/tests.rs` | `lab/catalogue.rs` | `scheduler.md` |
//! | SIGTERM | `pod-shutdown` | `sigterm` | `components/kubelet/container/kill.rs`, `machine/kernel/signals.rs` | `node/hooks.rs`, `shell/pid_one.rs`, `lab/accounts.rs` | `termination.md` |
//! | Services | `broken-service` | `service` | `components/controllers/endpointslice`, `components/network/proxy` | `network/services.rs` | `network.md` |
//! | Volumes | `lost-volume` | `volume` | `components/controllers/volume_binder`, `components/kubelet/volume`, `components/storage` | `volumes/survival.rs`, `volumes/attachments.rs` | `storage.md` |
//! | Quotas | `full-quota` | `quota` | `api/apiserver/admission/resource_quota.rs` | `controllers/workloads.rs`, `controllers/quotas.rs` | `quotas.md` |
//! | Master failover | `master-failover` | `ha-masters` | `api/etcd/raft`, `api/client/leader_election.rs` | `ha.rs` | `failover.md` |
//! | Node failure | `bad-day` | `worker-dies` | `components/controllers/node_lifecycle`, `components/controllers/taint_eviction.rs` | `controllers/node_lifecycle.rs` | |
//! | Workshops | | | `learning/classroom`, `faces/class_server` | `classroom` | |
//! | Authoring | | | `learning/scenario` | `authoring` | |
//!
//! `tests/it/lab/experiments.rs` runs the experiments, and `tests/it/lessons.rs` solves the lessons.
//!
//! # Using the library
//! Load a [scenario](scenario::Scenario), open a [session](session::Session) with a seed, run
//! commands, and advance the clock:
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
//! See also `examples/grade.rs` and `examples/break_a_node.rs`.
//!
//! Only the names that these examples use are stable. Everything else may change in any release.
//!
//! # Architecture
//! A [`cluster::Cluster`] is a value with one clock and one event queue. A run depends only on
//! `(scenario, seed, inputs)`, so it can be paused, stepped, rewound and forked.
//!
//! - Components never call each other. They write and watch API objects.
//! - Code below `session` uses no wall clock, threads, environment variables or hash order.
//! - Only `cli`, `wire` and `class_server` access the terminal, disk or sockets.
//! - Rendering is read-only: it takes `&Session`.
//!
//! ## Data flow
//! ```text
//! key │ script │ scenario step │ fault                each an Input, journalled with its time
//!        └────────► session ────► cluster.step()      one signal at a time
//!   workstation: terminal ─► bash ─► kubectl
//!   kubectl ─► apiserver: authenticate · authorise · admit · default · validate
//!                └─► etcd: propose ─► Raft ─► revision n ─► watch cache ─► fan-out
//!                      ├─► controllers: informer ─► work queue ─► reconcile ─┐
//!                      ├─► scheduler: filter ─► score ─► bind ───────────────┤
//!                      ├─► kubelet: sync Pod ─► machine (processes) ─► status┤
//!                      ├─► network: endpoints ─► kube-proxy rules            │
//!                      └────────── all back through the API server ◄─────────┘
//! ```
//! Every hop takes simulated time. Every write, signal and exit records its cause.
//!
//! ## Input handling
//! ```text
//! terminal key                 terminal click                 web app click
//! cli/event_loop.rs            cli/event_loop.rs              the button's Command
//!   ▼ App::on                    ▼ App::on                      ▼ web/src/runtime.rs
//! tui/app/keyboard.rs          tui/app/mouse.rs               tui/app/web/execute.rs
//!   shell or keymap              the clicked Target             │
//!   │                            ▼ tui/app/click.rs             │
//!   └───────────────────────► an Action ◄───────────────────────┘
//!                                ▼ Screen::update, or tui/app/default_action.rs
//!                             UiCommands ─► Ui::execute ─► a session Input
//!
//! learning/app computes the content ─► Screen::paint draws cells and records Targets
//!                                   └► Screen::for_page returns web app data
//! ```
//!
//! ## The dashboard
//! ```text
//!            ┌─► picture/problem.rs ─► app/dashboard/status ────── Now ──────┐   terminal
//! cluster ───┤                                                               ├─► web app
//!    ▲       └─► lab/live ───────────► app/dashboard/history.rs ── History ──┘   plain mode
//!    └── a script in the journal ◄── LabCommand ◄── an action, a repair or a fix
//! ```
//! Paths are relative to `src/learning/`. The front ends only format the status and the history.
//!
//! - The status depends on the cluster alone, and knows nothing of the user's actions.
//! - `LiveRun` is the only recorder of the live cluster, and follows rewinds. If actions overlap, it
//!   replays the cluster without each one in the background to measure its impact.
//!
//! # Layers
//! Each folder in `src/` is a layer, and depends only on earlier layers in this table. Its
//! subfolders are crates: for example, `src/base/engine` is `podlab-engine`. `machine` and `cluster`
//! are single crates.
//!
//! | Layer | Crate | Purpose |
//! |---|---|---|
//! | `base/`: independent of Kubernetes | [`engine`] | discrete-event engine |
//! | | `yaml` | kubectl-compatible YAML, re-exported as [`model::yaml`] |
//! | | `x509` | keys, certificates and signing requests |
//! | | `gotemplate`, `pflag` | Go's `text/template` and flag parsing |
//! | | `terminal` | xterm emulator for the workstation |
//! | | `chrono_tz` | podlab's time zones, for the `cel` dependency |
//! | `api/` | [`model`] | API objects; the only direct user of the wire types |
//! | | [`etcd`] | key-value store with Raft replication |
//! | | [`printers`] | table and `describe` output |
//! | | [`apiserver`] | Kubernetes API; etcd's only client |
//! | | [`client`] | informers, work queues, event recording and lease locks |
//! | `machine/` | [`machine`] | kernel, files, images and container runtime |
//! | `components/`: API clients | [`scheduler`] [`controllers`] [`kubelet`] [`network`] [`storage`] [`monitoring`] | Kubernetes components |
//! | | [`kubectl`] | kubectl commands, as resumable programs |
//! | | `host` | a node's systemd, journal, apt and kubeadm |
//! | `guests/`: simulated programs | `shell`, `tools`, `sql`, `web`, `helm`, `kubectl` and others | [`Guest`](machine::guest::Guest) implementations |
//! | | `all` | the program [`Registry`](machine::guest::Registry), [linked](podlab_guests::link) only by this crate and `web/` |
//! | `cluster/` | [`cluster`] | composition root: startup, signal delivery, fault injection and the [workstation](cluster::workstation) |
//! | `learning/` | `explain` | diagnoses for `why` |
//! | | `picture` | cluster view data |
//! | | [`scenario`] | loading, linting, grading and testing scenarios |
//! | | `import` | importing clusters and repositories; exporting the learner's shop |
//! | | [`session`] | façade for one learner, cluster and journal |
//! | | `lab` | run recordings, the live history, failure reports and fix comparisons |
//! | | [`classroom`] | class state, protocol and clients |
//! | | [`app`](podlab_app) | UI state, actions, keys and content, independent of ratatui |
//! | `faces/`: front ends | [`tui`] [`wire`] [`class_server`] [`cli`] | screens, Kubernetes API over HTTPS, class server, command line |
//! | | `fuzz` | randomised app sessions |
//!
//! The top-level `web/` folder is another front end, which compiles `tui` to WebAssembly.
//!
//! # Adding a feature
//! Most additions require one new file and one registration, which a test checks.
//!
//! | Feature | Write | Register in |
//! |---|---|---|
//! | Lesson | `scenarios/NAME.yaml`; check it with `podlab lint` and `podlab test` | `assets/course.yaml`, a task in `assets/cards`, `docs/reference/lessons.md` |
//! | Experiment | `scenarios/experiments/NAME.yaml`, with `expect` | a snapshot in `tests/it/lab/experiments.rs` |
//! | Scenario field | a struct field in `learning/scenario/format/` | `docs/reference/scenarios.md` |
//! | Exam task, question or on-call incident | an entry in `assets/pools/` | |
//! | Incident application | a file in `assets/incidents/applications/` | `FILES` in `application.rs` |
//! | Incident mutation | a function in `learning/scenario/incident/` | `Operator`, `assets/incidents/words.yaml` |
//! | Lab failure | an entry in `assets/failures.yaml` | `tests/it/lab/catalogue.rs`, `docs/reference/failures.md` |
//! | Reference term | an entry in `assets/reference/` | |
//! | Image | an entry in `assets/images/`; see `docs/reference/images.md` | |
//! | Container tool, such as `ls` | a function in `guests/tools/` (or its `filters/`), or a [`Guest`](machine::guest::Guest) if it takes time | `guests/tools/table.rs`, `assets/tools.txt` |
//! | Server, such as nginx | a [`Guest`](machine::guest::Guest) in `guests/web/` or `guests/apps/` | [`BuiltinKind`](machine::image::spec::BuiltinKind), `start_builtin` in `guests/all/lib.rs` |
//! | kubectl command | a file in `components/kubectl/cmd/` with a flags struct | kubectl's `commands/table.rs`, `assets/kubectl-help.txt` |
//! | Node tool, such as `systemctl` | a file in `components/host/`; a `Request` in its `link.rs` for cluster operations | `Tool` in `protocol.rs`, `begin_round` in `run.rs`, `guests/admin/lib.rs` |
//! | Controller | a [`Controller`](client::Controller) in [`controllers`] | [`controllers::all`] |
//! | Scheduler plugin | a [`Plugin`](scheduler::framework::Plugin) in [`scheduler::plugins`] | [`scheduler::plugins::default_set`], or [`optional_set`](scheduler::plugins::optional_set) if opt-in |
//! | API kind | a `Strategy` in `api/apiserver/registry/` | its `mod.rs`; columns in [`printers::table`] |
//! | `why` diagnosis | a finding in `learning/explain/diagnosis/` | the three files in `assets/locales/why/` |
//! | Problem in the dashboard's status | a `Problem` in `learning/picture/problem.rs` | `grouping.rs` and `wording.rs` in `learning/app/dashboard/status/`, `assets/locales/status/` |
//! | Cluster view element | data in `learning/picture/`, text in `learning/app/picture/`, rendering in `faces/tui/matrix/` | `secrecy.rs`, if exams must hide it |
//! | Screen | content in [`podlab_app::pane`], rendering in [`podlab_tui::screen`] | [`ScreenName`](podlab_app::screen_name::ScreenName), [`podlab_app::keymap`] |
//! | Key binding | an [`Action`](podlab_app::action::Action), plus a [`UiCommand`](podlab_tui::UiCommand) for effects beyond its screen | [`podlab_app::keymap`], `execute` in `faces/tui/app/ui.rs` |
//! | Lesson text element, such as a hint | a [`Part`](podlab_app::guidance::story::Part) in `parts` | each front end's `story.rs` |
//! | Difference from Kubernetes | a row in [`model::fidelity`] | `docs/how-it-works/fidelity.md` |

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
