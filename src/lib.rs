//! podlab: a Kubernetes simulator for the terminal.
//!
//! It simulates a whole cluster, from etcd to container processes, in one program with a simulated
//! clock. The same scenario, seed and inputs always give the same history.
//!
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
//! `examples/break_a_node.rs` injects a fault, and `examples/grade.rs` grades an attempt. The
//! `podlab-*` crates below this one are internal, and change in any release.
#![warn(missing_docs)]

podlab_guests::link!();

/// Simulated time.
pub mod engine {
    pub use podlab_engine::SimDuration;
}

/// The simulated cluster.
pub mod cluster {
    /// A view of a session's cluster.
    #[derive(Clone, Copy)]
    pub struct Cluster<'a>(pub(crate) &'a podlab_cluster::Cluster);

    impl<'a> Cluster<'a> {
        /// The exit code and the output of a [command](crate::session::Session::kubectl). `None`
        /// until it has ended.
        #[must_use]
        pub fn outcome_of(self, command: u64) -> Option<(i32, &'a str)> {
            self.0.outcome_of(command)
        }
    }
}

/// Scenario files, and a learner's progress in one.
pub mod scenario {
    use std::sync::Arc;

    pub use podlab_scenario::{Language, LessonAction, LoadError};

    /// A loaded scenario: a cluster, its objects, and the steps of a lesson or a timeline.
    #[derive(Clone, Debug)]
    pub struct Scenario(pub(crate) Arc<podlab_scenario::Scenario>);

    /// Parses the YAML of a scenario. `file` is its name in error messages.
    ///
    /// # Errors
    /// The first mistake, with its place in the text.
    pub fn load(file: &str, text: &str) -> Result<Scenario, LoadError> {
        Ok(Scenario(Arc::new(podlab_scenario::load(file, text)?)))
    }

    /// The built-in scenarios.
    pub mod catalog {
        use super::{Arc, LoadError, Scenario};

        /// The scenario that `podlab play NAME` opens. `None` if there is none with that name.
        ///
        /// # Errors
        /// When the name is that of an incident that cannot be generated.
        pub fn find(name: &str) -> Result<Option<Arc<Scenario>>, LoadError> {
            let found = podlab_scenario::catalog::find(name)?;
            Ok(found.map(|scenario| Arc::new(Scenario(scenario))))
        }
    }

    /// A view of a session's progress through the steps of its scenario.
    #[derive(Clone, Copy)]
    pub struct Lesson<'a>(pub(crate) &'a podlab_scenario::Lesson);

    impl Lesson<'_> {
        /// Whether every step is done.
        #[must_use]
        pub fn is_solved(self) -> bool {
            self.0.is_solved()
        }

        /// Whether the current step has no goal, and so waits for [`LessonAction::Advance`].
        #[must_use]
        pub fn awaits_reading(self) -> bool {
            self.0.awaits_reading()
        }
    }
}

/// Playing a scenario, and grading the result.
pub mod session {
    use std::sync::Arc;

    pub use podlab_cluster::{Fault, FaultError};
    pub use podlab_session::SessionError;

    use crate::cluster::Cluster;
    use crate::engine::SimDuration;
    use crate::scenario::{Lesson, LessonAction, Scenario};

    /// A running scenario. Time passes only when a method advances it, and a clone continues with a
    /// cluster of its own.
    #[derive(Clone)]
    pub struct Session(podlab_session::Session);

    impl Session {
        /// Builds the cluster, applies the scenario's objects and waits until they have settled.
        ///
        /// # Errors
        /// When the cluster cannot be built or rejects an object.
        pub fn open(scenario: Arc<Scenario>, seed: u64) -> Result<Self, SessionError> {
            podlab_session::Session::open(Arc::clone(&scenario.0), seed).map(Self)
        }

        /// The cluster at the current instant.
        #[must_use]
        pub fn cluster(&self) -> Cluster<'_> {
            Cluster(self.0.cluster())
        }

        /// The learner's progress.
        #[must_use]
        pub fn lesson(&self) -> Lesson<'_> {
            Lesson(self.0.lesson())
        }

        /// Starts kubectl with these arguments, such as `get pods`. Returns the number that
        /// [`Self::run_until_done`] and [`Cluster::outcome_of`] take.
        pub fn kubectl(&mut self, line: &str) -> u64 {
            self.0.kubectl(line)
        }

        /// Injects a fault, or repairs one.
        ///
        /// # Errors
        /// When the cluster has no such target.
        pub fn fault(&mut self, fault: Fault) -> Result<(), FaultError> {
            self.0.fault(fault)
        }

        /// Acts as the learner, for example to answer a question.
        pub fn perform(&mut self, action: LessonAction) {
            self.0.perform(action);
        }

        /// Advances the simulated clock.
        pub fn run_for(&mut self, span: SimDuration) {
            self.0.run_for(span);
        }

        /// Advances the clock until a command ends or `limit` has passed. Returns whether it ended.
        pub fn run_until_done(&mut self, command: u64, limit: SimDuration) -> bool {
            self.0.run_until_done(command, limit)
        }

        /// The scenario, the seed and the inputs so far, as [`attempt::Attempt::parse`] reads them.
        #[must_use]
        pub fn attempt_text(&self) -> String {
            self.0.attempt_text()
        }
    }

    /// Saved sessions.
    pub mod attempt {
        /// All that is needed to replay a session.
        pub struct Attempt(pub(super) podlab_session::attempt::Attempt);

        impl Attempt {
            /// Parses an attempt of this release or an earlier one.
            ///
            /// # Errors
            /// A message that begins with `file` and the line.
            pub fn parse(file: &str, text: &str) -> Result<Self, String> {
                podlab_session::attempt::Attempt::parse(file, text).map(Self)
            }
        }
    }

    /// The result of an attempt, as `podlab grade` reports it.
    pub mod grade {
        pub use podlab_session::grade::{GoalGrade, GoalResult};

        use super::SessionError;
        use super::attempt::Attempt;
        use crate::scenario::Language;

        /// What a replay of an attempt has found.
        #[derive(Clone, Debug, PartialEq)]
        #[non_exhaustive]
        pub struct Grade {
            /// Whether the learner solved the scenario.
            pub solved: bool,
            /// The points earned.
            pub points: u32,
            /// The points available.
            pub points_max: u32,
            /// The result of each goal, in order.
            pub goals: Vec<GoalGrade>,
            /// What to know before trusting the grade, such as a replay that differs from the record.
            pub notes: Vec<String>,
            /// Why there is no grade, as for an exam whose answers were withheld.
            pub error: Option<String>,
        }

        impl Grade {
            /// Replays an attempt. The titles of its goals are in `language`.
            ///
            /// # Errors
            /// When the scenario's cluster cannot be built.
            pub fn of(attempt: Attempt, language: Language) -> Result<Self, SessionError> {
                let podlab_session::grade::Grade {
                    solved,
                    points,
                    points_max,
                    goals,
                    notes,
                    error,
                    ..
                } = podlab_session::grade::Grade::of(attempt.0, language)?;
                Ok(Self { solved, points, points_max, goals, notes, error })
            }
        }
    }
}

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
