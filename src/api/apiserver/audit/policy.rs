//! The audit policy: its file, and the rule that decides about a request.
//!
//! Source: `apiserver/pkg/audit/policy/{reader,checker}.go`,
//! `apiserver/pkg/apis/audit/validation/validation.go`.

use serde_json::Value;

use podlab_model::names;

use crate::authorization::Attributes;
use crate::config_file::{self, STRING, STRINGS, Struct, Type, items, text, texts};
use crate::field_errors::Errors;

const API_VERSION: &str = "audit.k8s.io/v1";
const LEVELS: [&str; 4] = ["None", "Metadata", "Request", "RequestResponse"];
const STAGES: [&str; 4] = ["RequestReceived", "ResponseStarted", "ResponseComplete", "Panic"];

const STAGE_LIST: Type = Type::List(&Type::Text("v1.Stage"));
const GROUP_RESOURCES: Struct = Struct {
    name: "GroupResources",
    fields: &[("group", STRING), ("resources", STRINGS), ("resourceNames", STRINGS)],
};
const RULE: Struct = Struct {
    name: "PolicyRule",
    fields: &[
        ("level", Type::Text("v1.Level")),
        ("users", STRINGS),
        ("userGroups", STRINGS),
        ("verbs", STRINGS),
        ("resources", Type::List(&Type::Struct(&GROUP_RESOURCES))),
        ("namespaces", STRINGS),
        ("nonResourceURLs", STRINGS),
        ("omitStages", STAGE_LIST),
        ("omitManagedFields", Type::Bool),
    ],
};
const POLICY: Struct = Struct {
    name: "Policy",
    fields: &[
        ("apiVersion", STRING),
        ("kind", STRING),
        ("metadata", Type::Any),
        ("rules", Type::List(&Type::Struct(&RULE))),
        ("omitStages", STAGE_LIST),
        ("omitManagedFields", Type::Bool),
    ],
};

/// Each level logs what the one before it does, and more.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Level {
    None,
    Metadata,
    Request,
    RequestResponse,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    RequestReceived,
    /// Only of requests that last: watches, logs and connections.
    ResponseStarted,
    ResponseComplete,
}

impl Level {
    pub(super) fn as_str(self) -> &'static str {
        LEVELS[self as usize]
    }
}

impl Stage {
    pub(super) fn as_str(self) -> &'static str {
        STAGES[self as usize]
    }
}

/// What is logged of a request.
#[derive(Clone, Copy, Debug)]
pub(super) struct Treatment {
    pub(super) level: Level,
    /// By [`Stage`].
    omits_stage: [bool; STAGES.len()],
    pub(super) omits_managed_fields: bool,
}

impl Treatment {
    pub(super) fn logs(self, stage: Stage) -> bool {
        !self.omits_stage[stage as usize]
    }
}

#[derive(Clone, Debug)]
pub(super) struct Policy {
    rules: Vec<Rule>,
    /// About unknown fields, which the server ignores.
    pub(super) complaint: Option<String>,
}

/// An empty list matches everything.
#[derive(Clone, Debug)]
struct Rule {
    treatment: Treatment,
    users: Vec<String>,
    groups: Vec<String>,
    verbs: Vec<String>,
    resources: Vec<GroupResources>,
    namespaces: Vec<String>,
    urls: Vec<String>,
}

#[derive(Clone, Debug)]
struct GroupResources {
    group: String,
    resources: Vec<String>,
    names: Vec<String>,
}

impl Policy {
    pub(super) fn parse(file: &str) -> Result<Self, String> {
        let decoding = |error| format!("failed decoding: {error}");
        let value = config_file::read(file).map_err(decoding)?;
        match (text(&value["apiVersion"]), text(&value["kind"])) {
            (API_VERSION, "Policy" | "") => {}
            ("", _) => {
                let found = "audit.k8s.io/__internal, Kind=Policy";
                return Err(format!("unknown group version field {found} in policy"));
            }
            (version, kind) => {
                return Err(decoding(format!(
                    "no kind \"{kind}\" is registered for version \"{version}\" in scheme \
                     \"pkg/audit/scheme.go:30\""
                )));
            }
        }
        let complaint = config_file::check(&value, &POLICY).map_err(decoding)?;

        let mut errors = Errors::default();
        validate_stages(&value["omitStages"], "omitStages", &mut errors);
        for (index, rule) in items(&value["rules"]).iter().enumerate() {
            validate_rule(rule, &format!("rules[{index}]"), &mut errors);
        }
        errors.into_message()?;

        let rules: Vec<_> =
            items(&value["rules"]).iter().map(|rule| Rule::read(rule, &value)).collect();
        if rules.is_empty() {
            return Err("loaded illegal policy with 0 rules".into());
        }
        Ok(Self { rules, complaint })
    }

    /// The first rule that matches decides. `None` if the request is not logged.
    pub(super) fn treatment(&self, request: &Attributes<'_>) -> Option<Treatment> {
        let rule = self.rules.iter().find(|rule| rule.matches(request))?;
        Some(rule.treatment).filter(|treatment| treatment.level > Level::None)
    }
}

impl Rule {
    /// The rule has been validated.
    fn read(rule: &Value, policy: &Value) -> Self {
        let omitted = [texts(&rule["omitStages"]), texts(&policy["omitStages"])].concat();
        let treatment = Treatment {
            level: match text(&rule["level"]) {
                "Metadata" => Level::Metadata,
                "Request" => Level::Request,
                "RequestResponse" => Level::RequestResponse,
                _ => Level::None,
            },
            omits_stage: STAGES.map(|stage| omitted.iter().any(|name| name == stage)),
            omits_managed_fields: (rule["omitManagedFields"].as_bool())
                .or(policy["omitManagedFields"].as_bool())
                .unwrap_or(false),
        };

        let resources = items(&rule["resources"]).iter().map(|one| GroupResources {
            group: text(&one["group"]).to_owned(),
            resources: texts(&one["resources"]),
            names: texts(&one["resourceNames"]),
        });
        Self {
            treatment,
            users: texts(&rule["users"]),
            groups: texts(&rule["userGroups"]),
            verbs: texts(&rule["verbs"]),
            resources: resources.collect(),
            namespaces: texts(&rule["namespaces"]),
            urls: texts(&rule["nonResourceURLs"]),
        }
    }

    fn matches(&self, request: &Attributes<'_>) -> bool {
        let is_in_group =
            self.groups.is_empty() || self.groups.iter().any(|group| request.user.is_in(group));
        if !is_in_group
            || !allows(&self.users, &request.user.name)
            || !allows(&self.verbs, request.verb)
        {
            return false;
        }

        if !self.namespaces.is_empty() || !self.resources.is_empty() {
            return request.is_resource()
                && allows(&self.namespaces, request.namespace)
                && (self.resources.is_empty()
                    || self.resources.iter().any(|one| one.matches(request)));
        }
        self.urls.is_empty()
            || (!request.is_resource() && self.urls.iter().any(|url| covers(url, request.path)))
    }
}

impl GroupResources {
    fn matches(&self, request: &Attributes<'_>) -> bool {
        (self.group == request.group || self.group == "*")
            && allows(&self.names, request.name)
            && (self.resources.is_empty()
                || self.resources.iter().any(|pattern| names_resource(pattern, request)))
    }
}

fn allows(list: &[String], value: &str) -> bool {
    list.is_empty() || list.iter().any(|one| one == value)
}

/// `pods` does not cover `pods/log`, whereas `pods/*` covers both.
fn names_resource(pattern: &str, request: &Attributes<'_>) -> bool {
    match pattern.split_once('/') {
        None => pattern == "*" || (pattern == request.resource && request.subresource.is_empty()),
        Some((resource, "*")) => resource == request.resource,
        Some((resource, part)) => {
            (resource == "*" || resource == request.resource)
                && !part.is_empty()
                && part == request.subresource
        }
    }
}

fn covers(url: &str, path: &str) -> bool {
    url.strip_suffix('*').map_or(url == path, |prefix| path.starts_with(prefix))
}

fn validate_rule(rule: &Value, field: &str, errors: &mut Errors) {
    match text(&rule["level"]) {
        "" => errors.required(format!("{field}.level"), ""),
        level => errors.one_of(format!("{field}.level"), Some(level), &LEVELS),
    }

    let urls = texts(&rule["nonResourceURLs"]);
    for (index, url) in urls.iter().enumerate().filter(|(_, url)| *url != "*") {
        let field = format!("{field}.nonResourceURLs[{index}]");
        if !url.starts_with('/') {
            let detail = "non-resource URL rules must begin with a '/' character";
            errors.invalid(&field, url.as_str(), detail);
        }
        if url.trim_suffix('*').contains('*') {
            let detail = "non-resource URL wildcards '*' must be the final character of the rule";
            errors.invalid(&field, url.as_str(), detail);
        }
    }

    for one in items(&rule["resources"]) {
        let group = text(&one["group"]);
        let messages = names::dns1123_subdomain(group);
        if !matches!(group, "" | "*") && !messages.is_empty() {
            errors.invalid(format!("{field}.resources.group"), group, messages.join(","));
        }
        if !items(&one["resourceNames"]).is_empty() && items(&one["resources"]).is_empty() {
            errors.invalid(
                format!("{field}.resources.resourceNames"),
                one["resourceNames"].clone(),
                "using resourceNames requires at least one resource",
            );
        }
    }
    validate_stages(&rule["omitStages"], &format!("{field}.omitStages"), errors);

    let is_for_resources =
        !items(&rule["resources"]).is_empty() || !items(&rule["namespaces"]).is_empty();
    if is_for_resources && !urls.is_empty() {
        let detail = "rules cannot apply to both regular resources and non-resource URLs";
        errors.invalid(format!("{field}.nonResourceURLs"), urls, detail);
    }
}

fn validate_stages(stages: &Value, field: &str, errors: &mut Errors) {
    for (index, stage) in items(stages).iter().map(text).enumerate() {
        if !STAGES.contains(&stage) {
            let detail = format!("allowed stages are {}", STAGES.join(","));
            errors.invalid(format!("{field}[{index}]"), stage, detail);
        }
    }
}
