//! The goal of a step, and its parts with the texts that tell a learner what is missing.

use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::Value;

use podlab_engine::SimDuration;

use super::{Check, Condition, Duration, Expectation};
use crate::board::Challenge;
use crate::failure::Break;
use crate::scoring::{Scoring, check_needs};
use crate::text::Text;

/// Without it, `ready: 2` would be reached on the way to three replicas, or between two crashes.
const PLAIN_HOLD: Duration = Duration(SimDuration::from_secs(2));

/// What must be true.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema)]
#[serde(try_from = "WrittenGoal")]
pub struct Goal {
    pub title: Text,
    /// A CEL expression. What is written as `script:` is a call of `script()` here, and
    /// `parts` are joined with `&&`.
    pub expr: String,
    /// Empty for a goal that is one expression.
    pub parts: Vec<GoalPart>,
    pub(crate) scoring: Scoring,
    pub hold: Option<Duration>,
    pub within: Option<Duration>,
    pub always: Option<String>,
    pub broken: Text,
}

/// What must be true: a `check`, an `expr`, a `script`, or `parts`.
#[derive(Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct WrittenGoal {
    /// What it is called in the list of goals.
    title: Text,
    /// Objects and what they should be like, such as {deployment/web: {ready: 2}}. It must hold for
    /// 2s, or for `hold`.
    #[serde(default)]
    check: Option<Check>,
    /// Instead of `check`: a CEL expression over objects, events, requests and time.
    #[serde(default)]
    expr: Option<String>,
    /// Instead of `expr`: a bash script that must exit with 0. It runs on the workstation of a copy
    /// of the cluster, so it changes nothing.
    #[serde(default)]
    script: Option<String>,
    /// Instead of `expr`: conditions that must all hold, in the order in which a learner gets
    /// there. The learner is told of the first that does not.
    #[serde(default)]
    parts: Option<Vec<GoalPart>>,
    /// In an exam: which of the `parts` earn their points if not all hold.
    #[serde(default)]
    scoring: Option<Scoring>,
    /// It must hold without a break for this long.
    #[serde(default)]
    hold: Option<Duration>,
    /// It must be reached this long after the step began; later does not count.
    #[serde(default)]
    within: Option<Duration>,
    /// It must never have been false since the learner arrived, up to the end of the step.
    #[serde(default)]
    always: Option<Check>,
    /// What the learner reads once `always` has been false: what happened, and what to do.
    #[serde(default)]
    broken: Text,
}

/// One condition of a goal.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "WrittenPart")]
#[non_exhaustive]
pub struct GoalPart {
    /// A CEL expression. What is written as `script:` is a call of `script()` here.
    pub expr: String,
    pub unmet: Text,
    met: Text,
    /// Its share in the points of a task that is not solved.
    pub(crate) points: u32,
    pub(crate) name: Option<String>,
    /// The names of earlier parts.
    pub(crate) needs: Vec<String>,
    /// If it is a row of a [board](crate::board). Its `expr` is then `true`.
    #[schemars(skip)]
    pub(crate) challenge: Option<Challenge>,
    /// The conditions of its `check`, if the author has written no `unmet` for them.
    #[schemars(skip)]
    pub(crate) unworded: Vec<Condition>,
}

impl GoalPart {
    fn of_expression(expr: String) -> Self {
        Self {
            expr,
            unmet: Text::Empty,
            met: Text::Empty,
            points: 0,
            name: None,
            needs: Vec::new(),
            challenge: None,
            unworded: Vec::new(),
        }
    }

    /// A part whose `unmet` names its conditions. The app adds the values that it finds.
    fn of_conditions(conditions: Vec<Condition>) -> Self {
        let check = Check::Conditions(conditions.clone());
        let texts = [
            ("en", format!("Expected `{check}`.")),
            ("zh-Hant", format!("預期 `{check}`。")),
            ("zh-Hans", format!("预期 `{check}`。")),
        ];
        let unmet = Text::ByLanguage(texts.map(|(tag, text)| (tag.to_owned(), text)).into());
        Self { unmet, unworded: conditions, ..Self::of_expression(check.expression()) }
    }

    /// The few words that say that a part holds.
    #[must_use]
    pub fn met_text(&self) -> Option<&Text> {
        Some(&self.met).filter(|text| !text.is_empty())
    }
}

/// One condition of a goal: a `check`, an `expr`, a `script`, or a failure to survive.
#[derive(Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct WrittenPart {
    /// Objects and what they should be like, such as {deployment/web: {ready: 2}}.
    #[serde(default)]
    check: Option<Check>,
    /// Instead of `check`: a CEL expression. It may rely on the earlier parts.
    #[serde(default)]
    expr: Option<String>,
    /// Instead of `expr`: a bash script that must exit with 0.
    #[serde(default)]
    script: Option<String>,
    /// Instead of `expr`: a failure of the lab that the cluster has to survive. The word `check`
    /// tries it in a copy.
    #[serde(default, rename = "break")]
    failure: Option<String>,
    /// What the failure happens to, such as `web`; the likeliest target when absent.
    #[serde(default)]
    target: Option<String>,
    /// The failure is repaired this long after it has begun.
    #[serde(default, rename = "for")]
    lasts: Option<Duration>,
    /// What the failure may cost.
    #[serde(default)]
    expect: Option<Expectation>,
    /// One short sentence that says what is missing while this is the first part that does not
    /// hold. It names the condition, and leaves the solution to the hints. A plain `check` needs none.
    #[serde(default)]
    unmet: Option<Text>,
    /// A few words that say that it holds, such as "web exists". Without them it is a check mark.
    #[serde(default)]
    met: Text,
    /// In an exam: its share in the task's points. The goal's `scoring` says when it is earned.
    /// A part with `break` earns this many in any lesson, and at least 1.
    #[serde(default)]
    points: u32,
    /// What later parts call it in their `needs`.
    #[serde(default)]
    name: Option<String>,
    /// With `scoring: independent`: the names of the earlier parts without which it does not count.
    #[serde(default)]
    needs: Vec<String>,
}

impl TryFrom<WrittenGoal> for Goal {
    type Error = String;

    fn try_from(written: WrittenGoal) -> Result<Self, Self::Error> {
        let WrittenGoal { title, check, expr, script, parts, scoring, within, broken, .. } =
            written;
        let is_plain = matches!(check, Some(Check::Conditions(_)));
        let hold = written.hold.or(is_plain.then_some(PLAIN_HOLD));
        let always = written.always.map(|check| check.expression());
        let (expr, parts) = match check {
            None => (expr, parts),
            Some(_)
                if expr.is_some() || script.is_some() || parts.is_some() || scoring.is_some() =>
            {
                return Err("a goal with `check` has no `expr`, `script`, `parts` or `scoring`; \
                    to combine them, make each an entry of `parts`"
                    .into());
            }
            Some(Check::Expression(expression)) => (Some(expression), None),
            Some(Check::Conditions(all)) => {
                let parts =
                    all.into_iter().map(|condition| GoalPart::of_conditions(vec![condition]));
                (None, Some(parts.collect()))
            }
        };

        if always.is_none() && !broken.is_empty() {
            return Err(
                "`broken` is read when `always` has been false, and there is no `always`".into()
            );
        }

        let is_board = parts.iter().flatten().any(|part| part.challenge.is_some());
        if is_board && scoring == Some(Scoring::InOrder) {
            return Err("each part with `break` counts by itself; remove `scoring`".into());
        }
        let scoring = if is_board { Some(Scoring::Independent) } else { scoring };

        let expr = match &parts {
            None if scoring.is_some() => {
                return Err("`scoring` is about `parts`, and there are none".into());
            }
            None => expression(expr, script)?,
            Some(_) if expr.is_some() || script.is_some() => {
                return Err(
                    "a goal with `parts` has no `expr` or `script`; make that a part too".into()
                );
            }
            Some(parts) => {
                check_needs(parts, scoring.unwrap_or_default())?;
                conjunction(parts)?
            }
        };

        let (parts, scoring) = (parts.unwrap_or_default(), scoring.unwrap_or_default());
        Ok(Self { title, expr, parts, scoring, hold, within, always, broken })
    }
}

impl TryFrom<WrittenPart> for GoalPart {
    type Error = &'static str;

    fn try_from(written: WrittenPart) -> Result<Self, Self::Error> {
        let WrittenPart { check, expr, script, unmet, met, points, name, needs, .. } = written;
        let WrittenPart { failure, target, lasts, expect, .. } = written;
        let has_expression = expr.is_some() || script.is_some();
        if check.is_some() && (has_expression || failure.is_some()) {
            return Err(
                "a part with `check` has no `expr`, `script` or `break`; make that another part",
            );
        }

        let mut part = match (check, unmet) {
            (Some(Check::Conditions(conditions)), None) => Self::of_conditions(conditions),
            (_, None) => return Err("missing field `unmet`"),
            (check, Some(unmet)) => Self {
                unmet,
                ..Self::of_expression(check.as_ref().map_or_else(String::new, Check::expression))
            },
        };
        part = Self { met, points, name, needs, ..part };

        let Some(failure) = failure else {
            if target.is_some() || lasts.is_some() || expect.is_some() {
                return Err(
                    "`target`, `for` and `expect` require `break`, which is missing from this part",
                );
            }
            if part.expr.is_empty() {
                part.expr = expression(expr, script)?;
            }
            return Ok(part);
        };

        if has_expression {
            return Err("a part with `break` has no `expr` or `script`; make that another part");
        }
        let expect = expect.filter(|it| *it != Expectation::default());
        let expect =
            expect.ok_or("a part with `break` needs `expect`, such as {requestsLost: 0}")?;
        if expect.error.is_some() {
            return Err("a part with `break` cannot expect an `error`; write `checkFailed`");
        }
        let wanted = Break { failure, target, lasts: lasts.map(|span| span.0), ..Break::default() };
        let challenge = Some(Challenge { wanted, expect });
        Ok(Self { expr: "true".into(), points: points.max(1), challenge, ..part })
    }
}

fn expression(expr: Option<String>, script: Option<String>) -> Result<String, &'static str> {
    match (expr, script) {
        (Some(expr), None) => Ok(expr),
        // A string of JSON is one of CEL too.
        (None, Some(script)) => Ok(format!("script({})", Value::String(script))),
        (None, None) => Err("missing field `expr`"),
        (Some(_), Some(_)) => Err("a goal has `expr` or `script`; an `expr` can call script('…')"),
    }
}

fn conjunction(parts: &[GoalPart]) -> Result<String, &'static str> {
    if parts.is_empty() {
        return Err("`parts` is empty; a goal needs at least one");
    }

    // On lines of their own, so that a comment does not swallow a parenthesis.
    let operands: Vec<String> = parts.iter().map(|part| format!("(\n{}\n)", part.expr)).collect();
    Ok(operands.join(" && "))
}
