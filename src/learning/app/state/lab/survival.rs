//! Tests every workload against the everyday failures in the background, and then their fixes.

use std::sync::Arc;

use podlab_lab::production::{self, FAILURES, Test, Testbed, Weakness};
use podlab_lab::{Account, Comparison, Harm, HarmKind, LabError};
use podlab_model::ObjectKey;
use podlab_scenario::Text;
use podlab_scenario::failure::Plan;
use podlab_session::Session;

use super::SIGNALS_PER_FRAME;
use crate::background::{self, Task, Work};

pub struct Survival {
    /// How many actions the history had when it began.
    actions: usize,
    pub rows: Vec<Row>,
    /// Whether a row's fixes are tested before the next failure. By default, all failures come first.
    pub is_row_by_row: bool,
    /// Each with the index of its row.
    running: Vec<(usize, Task<Job>)>,
}

pub struct Row {
    pub workload: ObjectKey,
    pub failure: &'static str,
    /// `None` while it is being tested.
    pub result: Option<Result<Account, LabError>>,
    pub weakness: Option<Weakness>,
    pub fix: Fix,
    /// What has to be done next for it. It is away while that runs.
    job: Option<Job>,
}

pub enum Fix {
    /// There is no result yet, or no harm.
    Needless,
    Testing,
    NoneHelps,
    /// With its title.
    Best(Text),
}

enum Job {
    Planned { testbed: Arc<Testbed>, workload: ObjectKey, failure: &'static str },
    Failure(Box<Test>),
    Tested(Box<(Test, Account)>),
    Refused(LabError),
    Fixes(Arc<Plan>, Box<Comparison>),
}

impl Work for Job {
    fn advance(&mut self) -> bool {
        match self {
            Self::Planned { testbed, workload, failure } => {
                *self = match testbed.test(workload, failure) {
                    Ok(test) => Self::Failure(Box::new(test)),
                    Err(error) => Self::Refused(error),
                };
                false
            }
            Self::Failure(test) => {
                let Some(result) = test.advance(SIGNALS_PER_FRAME).transpose() else {
                    return false;
                };
                *self = match result {
                    Ok(account) => Self::Tested(Box::new((Test::clone(test), account))),
                    Err(error) => Self::Refused(error),
                };
                true
            }
            Self::Tested(_) | Self::Refused(_) => true,
            Self::Fixes(_, comparison) => match comparison.open_series().next() {
                Some(series) => {
                    series.advance(SIGNALS_PER_FRAME);
                    false
                }
                None => true,
            },
        }
    }
}

impl Survival {
    pub(crate) fn new(session: &Session, actions: usize) -> Self {
        let testbed = Arc::new(Testbed::new(session.scenario(), session.cluster(), None));
        let row = |workload: &ObjectKey, failure| Row {
            workload: workload.clone(),
            failure,
            result: None,
            weakness: None,
            fix: Fix::Needless,
            job: Some(Job::Planned {
                testbed: Arc::clone(&testbed),
                workload: workload.clone(),
                failure,
            }),
        };
        let workloads = production::workloads(session.cluster());
        let rows = workloads
            .iter()
            .flat_map(|workload| FAILURES.map(|failure| row(workload, failure)))
            .collect();
        Self { actions, rows, is_row_by_row: false, running: Vec::new() }
    }

    /// Whether the user has done something since it began.
    pub(crate) fn is_outdated(&self, actions: usize) -> bool {
        self.actions != actions
    }

    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.running.is_empty() && self.rows.iter().all(|row| row.job.is_none())
    }

    /// Starts the next jobs, and collects those that have ended. Returns whether
    /// a result has arrived.
    pub(crate) fn work(&mut self) -> bool {
        while self.running.len() < background::lanes() {
            let waiting = self.rows.iter_mut().enumerate().filter(|(_, row)| row.job.is_some());
            let Some((index, row)) =
                waiting.min_by_key(|(_, row)| row.result.is_some() && !self.is_row_by_row)
            else {
                break;
            };
            self.running.extend(row.job.take().map(|job| (index, Task::start(job))));
        }

        let before = self.running.len();
        self.running.retain_mut(|(index, task)| {
            task.poll().map(|job| self.rows[*index].take(job)).is_none()
        });
        self.running.len() < before
    }
}

impl Row {
    fn take(&mut self, job: Job) {
        match job {
            Job::Tested(tested) => {
                let (test, account) = *tested;
                self.weakness = Weakness::of(&test.plan, &account);
                // Fixes are ranked without the requests that fail only through an assumed call.
                let is_certain = |harm: &Harm| {
                    !matches!(harm.kind, HarmKind::RequestsLost { .. })
                        || account.outcome.certainly_lost() > 0
                };
                if production::own_damage(&account).any(is_certain) {
                    self.fix = Fix::Testing;
                    self.job = Some(Job::Fixes(
                        Arc::clone(&test.plan),
                        Box::new(test.comparison(&account)),
                    ));
                }
                self.result = Some(Ok(account));
            }
            Job::Refused(error) => self.result = Some(Err(error)),
            Job::Fixes(plan, comparison) => {
                self.fix = comparison.fix_to_try().map_or(Fix::NoneHelps, |fix| {
                    Fix::Best(fix.title.map(|title| plan.fill(title)))
                })
            }
            Job::Planned { .. } | Job::Failure(_) => {
                unreachable!("only a job that has ended comes back")
            }
        }
    }
}
