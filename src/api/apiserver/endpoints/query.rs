//! Parsing of URL query strings such as `?limit=500&labelSelector=app%3Dweb` into request options.
//!
//! Source: `apimachinery/pkg/apis/meta/v1/types.go`, `ListOptions`, `CreateOptions`,
//! `PatchOptions`, `DeleteOptions`.

use std::sync::Arc;

use podlab_engine::go_parse;

use crate::field_errors::Errors;
use crate::request::VersionMatch;
use crate::{
    DeleteOptions, ExecOptions, FieldValidation, LogOptions, Options, Propagation, Status, Verb,
    WriteOptions,
};

use super::path::{ResourcePath, percent_decode};

/// Requests for these have no deadline. Source: `BasicLongRunningRequestCheck`.
const LONG_RUNNING: [&str; 5] = ["attach", "exec", "log", "portforward", "proxy"];

/// The parameters of a query, in order.
#[derive(Clone, Debug, Default)]
pub struct Query(Vec<(String, String)>);

impl Query {
    #[must_use]
    pub fn parse(text: Option<&str>) -> Self {
        let mut parameters = Vec::new();
        for pair in text.unwrap_or_default().split('&').filter(|pair| !pair.is_empty()) {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            parameters.push((form_decode(name), form_decode(value)));
        }
        Self(parameters)
    }

    /// The first value of a parameter.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|(key, _)| key == name).map(|(_, value)| value.as_str())
    }

    /// Every value of a parameter.
    pub fn all<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        self.0.iter().filter(move |(key, _)| key == name).map(|(_, value)| value.as_str())
    }

    /// Whether the parameter is present with a value other than `false`, `False`, `f` or `0`.
    #[must_use]
    pub fn is_true(&self, name: &str) -> bool {
        self.get(name).is_some_and(|value| !matches!(value, "false" | "0" | "False" | "f"))
    }

    fn number<T: std::str::FromStr>(&self, name: &str) -> Result<Option<T>, Box<Status>> {
        let Some(text) = self.get(name).filter(|text| !text.is_empty()) else { return Ok(None) };
        text.parse().map(Some).map_err(|_| {
            let message = format!("strconv.ParseInt: parsing \"{text}\": invalid syntax");
            Box::new(Status::bad_request(message))
        })
    }

    fn text(&self, name: &str) -> Option<Arc<str>> {
        self.get(name).filter(|text| !text.is_empty()).map(Arc::from)
    }

    /// The options of a request.
    ///
    /// # Errors
    /// 400 for a malformed parameter, 422 for an invalid write option.
    pub fn options(&self, verb: Verb) -> Result<Options, Box<Status>> {
        // Delete options may be in the body instead, so they are validated with it.
        if !matches!(verb, Verb::Delete | Verb::DeleteCollection) {
            self.validate_write_options(verb)?;
        }

        let field_validation = match self.get("fieldValidation").unwrap_or_default() {
            "Ignore" => FieldValidation::Ignore,
            "Strict" => FieldValidation::Strict,
            _ => FieldValidation::Warn,
        };
        let resource_version = match self.get("resourceVersion").unwrap_or_default() {
            "" => None,
            text => Some(text.parse().map_err(|_| {
                // Only lists prefix the message; watches report just the field error.
                let what = if verb == Verb::List { "invalid resource version: " } else { "" };
                let why = format!(
                    "{what}resourceVersion: Invalid value: \"{text}\": strconv.ParseUint: parsing \
                     \"{text}\": invalid syntax"
                );
                Box::new(Status::bad_request(why))
            })?),
        };

        // Zero and negative numbers mean no limit.
        let limit = self.number::<i64>("limit")?.filter(|limit| *limit > 0);

        Ok(Options {
            label_selector: self.text("labelSelector"),
            field_selector: self.text("fieldSelector"),
            resource_version,
            limit: limit.and_then(|limit| usize::try_from(limit).ok()),
            continue_token: self.text("continue"),
            bookmarks: self.is_true("allowWatchBookmarks"),
            dry_run: self.get("dryRun").is_some_and(|value| !value.is_empty()),
            field_validation,
            field_manager: self.text("fieldManager"),
            force: self.is_true("force"),
            resource_version_match: self.version_match()?,
            send_initial_events: self.text("sendInitialEvents").map(|text| &*text == "true"),
            timeout_seconds: self.number("timeoutSeconds")?,
            managed_fields: true,
            ..Options::default()
        })
    }

    /// Fails with 400 if `timeout` is not a duration. `target` is `None` for a path that is no
    /// resource. Source: `endpoints/filters/request_deadline.go`.
    pub fn validate_timeout(&self, target: Option<&ResourcePath>) -> Result<(), Box<Status>> {
        let is_long_running = target.is_some_and(|target| {
            self.is_true("watch") || LONG_RUNNING.contains(&target.subresource.as_str())
        });
        let Some(text) = self.text("timeout").filter(|_| !is_long_running) else { return Ok(()) };

        go_parse::duration(&text).map(drop).map_err(|error| {
            let message = format!("invalid timeout specified in the request URL - {error}");
            Box::new(Status::bad_request(message))
        })
    }

    /// Fails with 422 if a write option is invalid.
    pub(crate) fn validate_write_options(&self, verb: Verb) -> Result<(), Box<Status>> {
        let options = WriteOptions {
            field_manager: self.get("fieldManager").unwrap_or_default(),
            dry_run: self.all("dryRun").collect(),
            field_validation: self.get("fieldValidation").unwrap_or_default(),
            propagation: self.get("propagationPolicy"),
            has_orphan_dependents: self.get("orphanDependents").is_some(),
        };
        options.check(verb)
    }

    fn version_match(&self) -> Result<Option<VersionMatch>, Box<Status>> {
        match self.get("resourceVersionMatch").unwrap_or_default() {
            "" => Ok(None),
            "Exact" => Ok(Some(VersionMatch::Exact)),
            "NotOlderThan" => Ok(Some(VersionMatch::NotOlderThan)),
            other => {
                let mut errors = Errors::default();
                errors.unsupported("resourceVersionMatch", other, &["Exact", "NotOlderThan", ""]);
                Err(Box::new(errors.into_invalid("ListOptions.meta.k8s.io", "")))
            }
        }
    }

    /// The delete options in the query; 400 for a malformed parameter.
    pub(crate) fn delete_options(&self) -> Result<DeleteOptions, Box<Status>> {
        Ok(DeleteOptions {
            grace_period_seconds: self.number("gracePeriodSeconds")?,
            propagation: self.get("propagationPolicy").and_then(propagation),
            ..DeleteOptions::default()
        })
    }

    /// The log options in the query; 400 for a malformed parameter.
    pub(crate) fn log_options(&self) -> Result<LogOptions, Box<Status>> {
        Ok(LogOptions {
            container: self.text("container"),
            previous: self.is_true("previous"),
            follow: self.is_true("follow"),
            tail: self.number("tailLines")?,
            since_seconds: self.number("sinceSeconds")?,
            timestamps: self.is_true("timestamps"),
            since_time: self.text("sinceTime"),
            limit_bytes: self.number("limitBytes")?,
        })
    }

    #[must_use]
    pub(crate) fn exec_options(&self) -> ExecOptions {
        ExecOptions {
            container: self.text("container"),
            command: self.all("command").map(Arc::from).collect(),
            live: true,
            takes_stdin: self.is_true("stdin"),
            tty: self.is_true("tty"),
            ..ExecOptions::default()
        }
    }
}

/// In a query, `+` stands for a space.
fn form_decode(text: &str) -> String {
    percent_decode(&text.replace('+', " "))
}

#[must_use]
pub(crate) fn propagation(name: &str) -> Option<Propagation> {
    Propagation::from_name(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_query_is_options() {
        let query = Query::parse(Some(
            "limit=500&labelSelector=app%3Dweb%2Ctier+in+(a)&command=ls&command=-l&watch=1",
        ));
        let options = query.options(Verb::List).unwrap();
        assert_eq!(
            (options.limit, options.label_selector.as_deref()),
            (Some(500), Some("app=web,tier in (a)"))
        );
        assert_eq!(query.exec_options().command.len(), 2);
        assert!(query.is_true("watch"));
        assert!(Query::parse(Some("limit=many")).options(Verb::List).is_err());
        assert!(Query::parse(Some("dryRun=no")).options(Verb::Patch).is_err());
    }
}
