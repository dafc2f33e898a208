//! A failure at one site: its texts, commands and manifests with the variables filled in.

use std::mem::discriminant;

use serde_json::{Value, json};

use podlab_cluster::Cluster;
use podlab_engine::{Sort, SortedMap};
use podlab_kubectl::words::quoted;
use podlab_model::patch::{apply_merge, go_print};
use podlab_model::{Kind, Meta, ObjectKey, yaml};

use super::need::Need;
use super::repeat::{Repeat, SIZES, remove_shared_fields};
use super::site::Site;
use super::spec::{Change, Edit, Failure, Form, Protection, Target};
use super::survey::{Survey, find_object};
use super::timed::Break;
use super::variable::{Variable, names_in};
use crate::format::{Amount, Share};
use crate::text::Text;

/// In these fields of a manifest Kubernetes takes only texts, even where they look like numbers.
const TEXT_FIELDS: [&str; 7] =
    ["value", "command", "args", "labels", "annotations", "data", "stringData"];

#[derive(Clone, Debug)]
pub struct Plan {
    /// It has only the protections that are possible here, and that the workload lacks.
    pub failure: Failure,
    pub site: Site,
    /// `None` stands for the whole cluster.
    pub target: Option<ObjectKey>,
    /// As they were when the plan was made, so that `undo` restores what was there.
    values: SortedMap<Variable, Value>,
    /// Only if it repeats an earlier plan.
    pub repeat: Option<Repeat>,
    /// Only if a timeline has given it a `count`.
    pub victims: Option<Victims>,
    /// How many the cluster has.
    masters: usize,
}

/// How many of a workload's ready Pods, or of the masters, a failure hits.
#[derive(Clone, Copy, Debug)]
pub struct Victims {
    pub count: usize,
    pub ready: usize,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PlanError {
    #[error("there is no failure \"{name}\"; the nearest are {}", .nearest.join(", "))]
    UnknownFailure { name: String, nearest: Vec<String> },
    #[error(
        "\"{name}\" is another tool's name; in podlab, the nearest entry of a timeline is {{at: 10s, {entry}}}"
    )]
    ForeignName { name: String, entry: &'static str },
    #[error("there is no \"{name}\"; {}", .near.as_ref().map_or("write a target like deployment/web or node/node-1".into(), |near| format!("did you mean {near}?")))]
    UnknownTarget { name: String, near: Option<String> },
    #[error("\"{name}\" is in several namespaces; add the namespace, as in {namespace}/{name}")]
    AmbiguousTarget { name: String, namespace: String },
    #[error("this failure takes no target")]
    NeedlessTarget,
    #[error(
        "this failure hits a master, and {name} is not on one; omit the target, or name a master"
    )]
    NotOnMaster { name: String },
    #[error(
        "{name} has no ready Pod, so it does not identify a node; make it ready first, or use a \
         target such as node/node-1"
    )]
    NoReadyPod { name: String },
    #[error("this failure needs {0}; {advice}", advice = .0.advice())]
    Lacks(#[from] Need),
    /// The manifest is what `podlab break --from` would add.
    #[error("this failure needs {need}; add this one to the manifests:\n{manifest}")]
    LacksObject { need: Need, manifest: String },
}

impl Plan {
    /// One plan for each of the first `count` targets that the failure can hit.
    ///
    /// # Errors
    /// If there is none: what the likeliest target lacks.
    pub fn choices(
        failure: &Failure,
        cluster: &Cluster,
        survey: &Survey,
        count: usize,
    ) -> Result<Vec<Self>, Need> {
        let mut sites = survey.sites_for(cluster, failure.target);
        if let Some(preferred) = &failure.prefer {
            let is_preferred = |site: &Site| matches!(site.target(cluster, failure.target), Ok(Some(key)) if *key.name == **preferred);
            sites.stable_sort_by_key(|site| !is_preferred(site));
        }

        let plans = sites.iter().filter_map(|site| Self::at(failure, cluster, site).ok());
        let mut plans: Vec<Self> = plans.take(count).collect();
        // The name of the selected object leads only to the first of them.
        if plans.first().is_some_and(|plan| plan.decisive_selection().is_some()) {
            plans.truncate(1);
        }
        match sites.first() {
            _ if !plans.is_empty() => Ok(plans),
            None if failure.target == Target::Master => Err(Need::Master),
            None if failure.target == Target::Node && survey.lacks_ready_pod() => Err(Need::Pod),
            first => Self::at(failure, cluster, first.copied().unwrap_or(&Site::default()))
                .map(|it| vec![it]),
        }
    }

    /// The plan for `[NAMESPACE/]KIND/NAME`, or else for the likeliest target.
    ///
    /// # Errors
    /// When there is no such object, or the failure cannot happen to it.
    pub fn new(
        failure: &Failure,
        cluster: &Cluster,
        target: Option<&str>,
    ) -> Result<Self, PlanError> {
        if failure.target == Target::Cluster && target.is_some() {
            return Err(PlanError::NeedlessTarget);
        }

        let survey = Survey::named(cluster, target)?;
        if let Some(name) = target
            && failure.target == Target::Node
            && survey.lacks_ready_pod()
        {
            return Err(PlanError::NoReadyPod { name: name.to_owned() });
        }
        let is_node = |name: &str| name.starts_with("node/") || cluster.node(name).is_some();
        match (Self::choices(failure, cluster, &survey, 1), target) {
            (Err(Need::Master), Some(name)) if !is_node(name) => {
                Err(PlanError::NotOnMaster { name: name.to_owned() })
            }
            (plans, _) => Ok(plans?.swap_remove(0)),
        }
    }

    /// Like [`Self::new`], but as hard as an earlier plan.
    ///
    /// # Errors
    /// As for [`Self::new`].
    pub fn repeating(
        failure: &Failure,
        cluster: &Cluster,
        target: Option<&str>,
        repeat: Option<&Repeat>,
    ) -> Result<Self, PlanError> {
        let Some(repeat) = repeat else { return Self::new(failure, cluster, target) };
        let mut plan = Self::new(&repeat.prepared(failure), cluster, target)?;
        plan.values.extend(repeat.sizes.iter().cloned());

        // A larger node does not raise the request, and a smaller cluster lacks some of the masters.
        if let Some(cpus) = plan.values.get(&Variable::TooManyCpus).map(go_print)
            && let Some(Value::String(flags)) = plan.values.get_mut(&Variable::TooMuchCpu)
        {
            let each =
                flags.split(' ').map(|it| it.trim_end_matches(char::is_numeric).to_owned() + &cpus);
            *flags = Vec::from_iter(each).join(" ");
        }
        if let Some(Value::String(names)) = plan.values.get_mut(&Variable::Majority) {
            *names = Vec::from_iter(names.split(' ').take(cluster.control_plane_nodes().len()))
                .join(" ");
        }
        for patch in &repeat.patches {
            let changes = plan.failure.prepare.iter().map(|change| plan.keeping(patch, change));
            plan.failure.prepare = changes.collect();
        }
        Ok(Self { repeat: Some(repeat.clone()), ..plan })
    }

    /// A change of the preparation that does not overwrite what a variant's patch has set.
    fn keeping(&self, patch: &Value, change: &Change) -> Change {
        let Change::Edit(edit) = change else { return change.clone() };
        let mut own = self.patch(edit);
        if own["kind"] != patch["kind"] || own["metadata"]["name"] != patch["metadata"]["name"] {
            return change.clone();
        }

        let rest: fn(Value) -> Edit = match edit {
            Edit::Apply(_) => return Change::Edit(Edit::Apply(apply_merge(&own, patch))),
            Edit::Service(_) => Edit::Service,
            Edit::Quota(_) => Edit::Quota,
            Edit::Spec(_) | Edit::Pod(_) | Edit::Container(_) | Edit::Toleration(_) => Edit::Spec,
        };
        remove_shared_fields(&mut own["spec"], &patch["spec"]);
        Change::Edit(rest(own["spec"].take()))
    }

    /// The plan for an entry of a timeline. A share of the Pods is rounded up.
    pub(super) fn of_break(
        failure: &Failure,
        cluster: &Cluster,
        wanted: &Break,
    ) -> Result<Self, PlanError> {
        let mut plan =
            Self::repeating(failure, cluster, wanted.target.as_deref(), wanted.like.as_ref())?;
        if let Some(delay) = wanted.delay {
            plan.values.insert(Variable::Delay, delay.to_string().into());
        }

        let is_one_pod = wanted
            .target
            .as_ref()
            .is_some_and(|it| find_object(cluster, it).is_ok_and(|it| it.kind == Kind::Pod));
        let implied =
            (is_one_pod && plan.values.contains_key(&Variable::Pods)).then_some(Amount::Count(1));
        if let Some(amount) = wanted.count.or(implied) {
            let names = plan.site.ready_pods(cluster)?;
            let count = match amount {
                Amount::Count(count) => count.min(names.len() as u64),
                Amount::Share(share) => (share.0 * names.len() as u64).div_ceil(Share::ALL.0),
            } as usize;
            plan.values.extend(
                [Variable::Pod, Variable::Pods].map(|it| (it, names[..count].join(" ").into())),
            );
            plan.victims = Some(Victims { count, ready: names.len() });
        }
        Ok(plan)
    }

    /// What another plan needs to repeat this one.
    #[must_use]
    pub fn to_repeat(&self) -> Repeat {
        let sizes = SIZES.into_iter().filter_map(|it| Some((it, self.values.get(&it)?.clone())));
        let changes = self.repeat.iter().flat_map(|it| it.changes.clone());
        Repeat { sizes: sizes.collect(), changes: changes.collect(), patches: Vec::new() }
    }

    /// The same plan, whose `${rollback}` begins with another command than `kubectl rollout undo`.
    #[must_use]
    pub fn rolling_back_by(&self, command: &str) -> Self {
        let mut plan = self.clone();
        if let Some(Value::String(commands)) = plan.values.get_mut(&Variable::Rollback) {
            *commands =
                Vec::from_iter([command].into_iter().chain(commands.lines().skip(1))).join("\n");
        }
        plan
    }

    fn at(failure: &Failure, cluster: &Cluster, site: &Site) -> Result<Self, Need> {
        let applies =
            |form: &&Form| form.needs.iter().all(|need| need.check(cluster, site).is_ok());
        if let Some(form) = failure.instead.iter().find(applies) {
            return Self::at(&failure.in_form(form), cluster, site);
        }

        let check = Vec::from_iter(failure.check.clone().map(Change::Command));
        let changes = [&failure.prepare[..], &failure.run, &check, &failure.undo].concat();

        // Where there is no Pod at all, asking for one would be bad advice if a bare one will not do.
        let uses_workload = changes.iter().any(|change| {
            change.is_to_template()
                || matches!(change, Change::Command(it) if it.contains("${workload}"))
        });
        let target = match site.target(cluster, failure.target) {
            Err(Need::Pod) if uses_workload => return Err(Need::Workload),
            target => target?,
        };

        let mut plan = Self {
            failure: failure.without_protections(),
            site: site.clone(),
            target,
            values: SortedMap::new(),
            repeat: None,
            victims: None,
            masters: cluster.control_plane_nodes().len(),
        };

        plan.resolve(cluster, &failure.needs, &failure.say, &changes)?;

        // A workload that is prepared already has no revision to go back to.
        let is_in_place =
            |it: &Change| matches!(it, Change::Edit(edit) if it.is_to_template() && plan.has(edit));
        if !failure.prepare.is_empty() && failure.prepare.iter().all(is_in_place) {
            plan.failure.undo.retain(|it| *it != Change::Command("${rollback}".to_owned()));
        }

        for protection in &failure.protections {
            let Protection { needs, title, run, masters, .. } = protection;
            let is_different = *masters != Some(cluster.spec().control_planes);
            if is_different
                && plan.resolve(cluster, needs, title, run).is_ok()
                && !plan.has_part_of(protection)
            {
                plan.failure.protections.push(protection.clone());
            }
        }
        Ok(plan)
    }

    /// Whether the workload already has one of its changes, and will when the failure strikes.
    fn has_part_of(&self, protection: &Protection) -> bool {
        if protection.after.is_some() {
            return false;
        }
        let is_prepared = |edit: &Edit| {
            let mut prepared = self.failure.prepare.iter();
            prepared
                .any(|it| matches!(it, Change::Edit(it) if discriminant(it) == discriminant(edit)))
        };

        protection.run.iter().any(|change| match change {
            Change::Command(_)
            | Change::Edit(Edit::Apply(_) | Edit::Service(_) | Edit::Quota(_)) => false,
            Change::Edit(edit) => !is_prepared(edit) && self.has(edit),
        })
    }

    /// Whether an edit of the workload would change nothing.
    fn has(&self, edit: &Edit) -> bool {
        let patch = self.fill_value(&self.document(edit));
        self.site.workload().is_ok_and(|workload| contains(&workload.to_value(), &patch))
    }

    /// Looks up the variables in a text and in changes.
    fn resolve(
        &mut self,
        cluster: &Cluster,
        needs: &[Need],
        text: &Text,
        changes: &[Change],
    ) -> Result<(), Need> {
        needs.iter().try_for_each(|need| need.check(cluster, &self.site))?;

        let mut written = json!(text).to_string();
        for change in changes {
            written += &self.command(change, &|text| text.to_owned(), &Value::clone);
        }
        for name in names_in(&written) {
            if let Some(variable) = Variable::named(name).filter(|it| !self.values.contains_key(it))
            {
                self.look_up(variable, cluster)?;
            }
        }
        Ok(())
    }

    fn look_up(&mut self, variable: Variable, cluster: &Cluster) -> Result<(), Need> {
        // The preparation replaces the Pod that runs now.
        let is_replaced = variable == Variable::Pod && !self.failure.prepare.is_empty();
        let meant = if is_replaced { Variable::AnyPod } else { variable };
        let mut value = meant.value(cluster, &self.site)?;

        // A preparation is rolled out whole, so no Pod is stuck that a rollback would have to delete.
        if variable == Variable::Rollback && !self.failure.prepare.is_empty() {
            value = go_print(&value).lines().next().into();
        }
        self.values.insert(variable, value);
        Ok(())
    }

    /// The same plan after a protection has replaced Pods or masters, so that it still hits one.
    ///
    /// # Errors
    /// When the workload has no Pod left.
    pub fn again(&self, cluster: &Cluster) -> Result<Self, Need> {
        let mut plan = Self { site: self.site.again(cluster).ok_or(Need::Pod)?, ..self.clone() };
        for variable in Variable::OF_PLACE {
            if plan.values.contains_key(&variable) {
                plan.look_up(variable, cluster)?;
            }
        }
        Ok(plan)
    }

    /// The same plan for another cluster of the scenario, in which it hits the likeliest master.
    #[must_use]
    pub fn anywhere(&self) -> Self {
        let site = if self.site.pod().is_ok() { self.site.clone() } else { Site::default() };
        Self { site, ..self.clone() }
    }

    /// It can be caused with one master, but then shows nothing of a quorum.
    #[must_use]
    pub fn is_about_majority(&self) -> bool {
        self.values.contains_key(&Variable::Majority)
    }

    /// How many masters it switches off, and how many there are. `None` unless it is about a majority.
    #[must_use]
    pub fn masters_off(&self) -> Option<Victims> {
        let count = self.values.get(&Variable::Majority)?.as_str()?.split(' ').count();
        Some(Victims { count, ready: self.masters })
    }

    /// Whether podlab first adds to the application the very thing that then fails.
    #[must_use]
    pub fn is_demonstration(&self) -> bool {
        let adds = |change: &Change| matches!(change, Change::Edit(edit) if !self.has(edit));
        super::catalogue::built_in().iter().any(|own| own.name == self.failure.name)
            && self.failure.prepare.iter().any(|change| change.is_to_template() && adds(change))
    }

    /// Whether both are the same failure of the same target. Where the repair is made to one Pod or
    /// one quota, that has to be the same too, since neither repair would end the other failure.
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        let repaired = |plan: &Self| {
            let undo = plan.failure.undo.iter().filter_map(|change| match change {
                Change::Command(line) if line.contains("${pod}") => Some(Variable::Pod),
                Change::Edit(Edit::Quota(_)) => Some(Variable::Quota),
                _ => None,
            });
            Vec::from_iter(undo.map(|variable| plan.values.get(&variable).cloned()))
        };
        self.failure.name == other.failure.name
            && self.target == other.target
            && repaired(self) == repaired(other)
    }

    /// The argument with which [`Self::new`] finds the same site.
    pub(super) fn site_name(&self) -> Option<String> {
        let target = self.target.as_ref()?;
        let pod = self
            .pod_key()
            .filter(|_| matches!(self.failure.target, Target::Workload | Target::Node));
        let key = self.decisive_selection().or(pod.as_ref()).unwrap_or(target);
        Some(match &*key.namespace {
            "" => key.to_string(),
            namespace => format!("{namespace}/{key}"),
        })
    }

    /// The `target` with which an entry of a timeline hits the same object in the same cluster. That
    /// is the workload if it leads to the same commands, since its name survives a change to the
    /// file. `None` for a failure of the whole cluster.
    #[must_use]
    pub fn target_for_file(&self, cluster: &Cluster) -> Option<String> {
        let target = self.target.as_ref()?;
        let name_of = |key: &ObjectKey| match &*key.namespace {
            "" | "default" => key.to_string(),
            namespace => format!("{namespace}/{key}"),
        };

        // The protections do not change the commands, and some are slow to plan.
        let failure = Failure { protections: Vec::new(), ..self.failure.clone() };
        let commands = |plan: &Self| (plan.causes(), plan.commands(&failure.undo));
        let is_equivalent = |name: &String| {
            Self::new(&failure, cluster, Some(name))
                .is_ok_and(|plan| commands(&plan) == commands(self))
        };
        let workload = self.site.focus().as_ref().map(name_of).filter(is_equivalent);

        let pod = self.pod_key().filter(|_| self.failure.target == Target::Workload);
        let exact = self.decisive_selection().or(pod.as_ref()).unwrap_or(target);
        Some(workload.unwrap_or_else(|| name_of(exact)))
    }

    /// The selected object, if the site's Pod would not lead back to it: the Pod may move to another
    /// node, and may belong to several quotas and Services.
    fn decisive_selection(&self) -> Option<&ObjectKey> {
        let uses = |variable: Variable| self.values.contains_key(&variable);
        self.site.selected.as_ref().filter(|key| match (self.failure.target, key.kind) {
            (Target::Node, Kind::Node) => true,
            (Target::Workload, Kind::ResourceQuota) => uses(Variable::Quota),
            (Target::Workload, Kind::Service) => uses(Variable::Pods),
            _ => false,
        })
    }

    /// The Pod that it hits, if that is all that it does.
    #[must_use]
    pub fn single_pod(&self) -> Option<ObjectKey> {
        let is_only = match &self.failure.run[..] {
            [Change::Command(line)] => line.contains("${pod}") && self.failure.prepare.is_empty(),
            _ => false,
        };
        self.pod_key().filter(|_| is_only && self.failure.target == Target::Workload)
    }

    fn pod_key(&self) -> Option<ObjectKey> {
        let metadata = &self.site.pod().ok()?.metadata;
        Some(ObjectKey::new(Kind::Pod, metadata.namespace(), metadata.name()))
    }

    /// Puts the values of the variables into a text.
    #[must_use]
    pub fn fill(&self, text: &str) -> String {
        let mut pieces = text.split("${");
        let mut filled = pieces.next().unwrap_or(text).to_owned();
        for piece in pieces {
            match piece.split_once('}').and_then(|(name, rest)| Some((self.value(name)?, rest))) {
                Some((value, rest)) => filled.extend([&go_print(value), rest]),
                None => filled.extend(["${", piece]),
            }
        }
        filled
    }

    fn value(&self, name: &str) -> Option<&Value> {
        self.values.get(&Variable::named(name)?)
    }

    /// A string that is only a variable becomes its value, which may be a number or a mapping.
    #[must_use]
    pub fn fill_value(&self, value: &Value) -> Value {
        match value {
            Value::String(text) => {
                let whole =
                    text.strip_prefix("${").and_then(|it| self.value(it.strip_suffix('}')?));
                whole.cloned().unwrap_or_else(|| self.fill(text).into())
            }
            Value::Array(items) => items.iter().map(|item| self.fill_value(item)).collect(),
            Value::Object(fields) => {
                let fill = |(name, value): (&String, &Value)| {
                    let filled = self.fill_value(value);
                    let has_texts = TEXT_FIELDS.contains(&name.as_str());
                    (name.clone(), if has_texts { with_texts(value, filled) } else { filled })
                };
                fields.iter().map(fill).collect()
            }
            other => other.clone(),
        }
    }

    /// The commands that make these changes.
    #[must_use]
    pub fn commands(&self, changes: &[Change]) -> Vec<String> {
        let fill = |text: &str| self.in_namespace(&self.fill(text));
        changes.iter().map(|it| self.command(it, &fill, &|it| self.fill_value(it))).collect()
    }

    /// All that causes the failure, in order.
    #[must_use]
    pub fn causes(&self) -> Vec<String> {
        let Failure { prepare, run, check, .. } = &self.failure;
        let check = Vec::from_iter(check.clone().map(Change::Command));
        self.commands(&[&prepare[..], run, &check].concat())
    }

    fn command(
        &self,
        change: &Change,
        fill: &dyn Fn(&str) -> String,
        fill_value: &dyn Fn(&Value) -> Value,
    ) -> String {
        let edit = match change {
            Change::Command(line) => return fill(line),
            Change::Edit(edit) => edit,
        };
        let command = match edit {
            Edit::Apply(_) => "kubectl apply -f - <<<",
            Edit::Service(_) => "kubectl patch service ${service} -p",
            Edit::Quota(_) => "kubectl patch quota ${quota} -p",
            _ => "kubectl patch ${workload} -p",
        };
        format!("{} {}", fill(command), quoted(&fill_value(&self.document(edit)).to_string()))
    }

    fn document(&self, edit: &Edit) -> Value {
        let in_pod = |spec: &Value| json!({"spec": {"template": {"spec": spec}}});
        match edit {
            Edit::Apply(object) => object.clone(),
            Edit::Spec(spec) | Edit::Service(spec) | Edit::Quota(spec) => json!({"spec": spec}),
            Edit::Pod(spec) => in_pod(spec),
            Edit::Container(fields) => {
                let mut container = fields.clone();
                if let Value::Object(fields) = &mut container {
                    fields.insert("name".to_owned(), "${container}".into());
                }
                in_pod(&json!({"containers": [container]}))
            }
            // A patch replaces this list as a whole.
            Edit::Toleration(new) => {
                let workload = self.site.workload().map_or(Value::Null, |it| it.to_value());
                let old = workload["spec"]["template"]["spec"]["tolerations"].as_array();
                let kept = old.into_iter().flatten().filter(|old| old["key"] != new["key"]);
                in_pod(&json!({"tolerations": Vec::from_iter(kept.chain([new]))}))
            }
        }
    }

    /// An edit as one of the `patches` of a variant.
    #[must_use]
    pub fn patch(&self, edit: &Edit) -> Value {
        let mut patch = self.fill_value(&self.document(edit));
        let workload = self.site.focus();
        let (kind, name) = match edit {
            Edit::Apply(_) => (patch["kind"].take(), patch["metadata"]["name"].take()),
            Edit::Service(_) => ("Service".into(), self.fill("${service}").into()),
            Edit::Quota(_) => ("ResourceQuota".into(), self.fill("${quota}").into()),
            _ => (
                workload.as_ref().map(|it| it.kind.name()).into(),
                workload.as_ref().map(|it| &*it.name).into(),
            ),
        };

        patch["kind"] = kind;
        patch["metadata"]["name"] = name;
        if let Some(key) = workload.filter(|it| *it.namespace != *"default") {
            patch["metadata"]["namespace"] = (*key.namespace).into();
        }
        patch
    }

    /// The lines of YAML that an edit puts into a manifest.
    #[must_use]
    pub fn manifest(&self, edit: &Edit) -> String {
        let fields = match edit {
            Edit::Pod(fields) | Edit::Container(fields) => fields.clone(),
            Edit::Toleration(new) => json!({"tolerations": [new]}),
            _ => self.document(edit),
        };

        // What only tells a patch to remove something does not belong in a manifest.
        let text = yaml::write(&self.fill_value(&fields));
        let is_directive = |line: &str| line.ends_with(": null");
        Vec::from_iter(text.lines().filter(|line| !is_directive(line))).join("\n")
    }

    /// Names the site's namespace in each line that begins with kubectl and names none.
    fn in_namespace(&self, commands: &str) -> String {
        let namespace = self.site.pod().map_or("default", |pod| pod.metadata.namespace());
        let lines = commands.lines().map(|line| match line.strip_prefix("kubectl ") {
            Some(rest) if namespace != "default" && !rest.starts_with("-n ") => {
                format!("kubectl -n {namespace} {rest}")
            }
            _ => line.to_owned(),
        });
        Vec::from_iter(lines).join("\n")
    }

    /// The commands that wait until the changes to the workload are rolled out.
    #[must_use]
    pub fn settling(&self) -> Vec<String> {
        let status = self
            .site
            .workload()
            .map(|it| format!("kubectl rollout status {} --timeout=5m", it.key()));
        // Old Pods may take their whole grace period, and new ones a moment to listen.
        let names = "kubectl get pods -o jsonpath='{.items[?(@.metadata.deletionTimestamp)].metadata.name}'";
        let wait = format!(
            "for _ in $(seq 60); do sleep 3; [ -n \"$({})\" ] || break; done",
            self.in_namespace(names)
        );
        status
            .iter()
            .map(|line| self.in_namespace(line))
            .chain([wait, "sleep 5".to_owned()])
            .collect()
    }
}

/// Whether a patch would leave an object as it is. A field that is `null` has to be absent.
fn contains(object: &Value, patch: &Value) -> bool {
    match (object, patch) {
        (_, Value::Object(fields)) => fields.iter().all(|(name, it)| contains(&object[name], it)),
        (Value::Array(present), Value::Array(wanted)) => {
            wanted.iter().all(|it| present.iter().any(|own| contains(own, it)))
        }
        _ => object == patch,
    }
}

/// `filled`, with a text again wherever a variable has turned a text of `written` into a number.
fn with_texts(written: &Value, filled: Value) -> Value {
    match (written, filled) {
        (Value::String(_), Value::Number(number)) => number.to_string().into(),
        (Value::Array(all), Value::Array(filled)) => {
            all.iter().zip(filled).map(|(written, filled)| with_texts(written, filled)).collect()
        }
        (Value::Object(all), Value::Object(filled)) => {
            let field = |(name, it): (String, Value)| (name.clone(), with_texts(&all[&name], it));
            filled.into_iter().map(field).collect()
        }
        (_, filled) => filled,
    }
}
