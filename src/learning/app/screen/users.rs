//! The users that the learner can act as, their permissions, and the authorizer that decides.

use podlab_engine::Sort;
use podlab_model::Kind;
use podlab_session::access::Permission;
use podlab_session::access::kubeconfig::{ADMIN, AuthInfo};
use podlab_session::{Cluster, quoted};

use super::{Screen, scroll};
use crate::command::Command;
use crate::context::Context;
use crate::pane::users::{administrators_context, subjects, verdict};
use crate::remark::Field;
use crate::screen_name::ScreenName;
use crate::state::access::acting_as;
use crate::symbols::Meaning;
use crate::web::board::Board;
use crate::web::content::Content;

/// Enough to tell a viewer, a developer, a project admin and an administrator apart.
const QUESTIONS: [(&str, Kind); 6] = [
    ("list", Kind::Pod),
    ("create", Kind::Deployment),
    ("list", Kind::Secret),
    ("create", Kind::RoleBinding),
    ("update", Kind::ResourceQuota),
    ("list", Kind::Node),
];

#[derive(Default)]
pub struct UsersScreen {
    pub cursor: usize,
}

struct Identity {
    name: String,
    namespace: String,
    /// `None` without a context: then the administrator impersonates the user.
    login: Option<AuthInfo>,
}

/// The contexts, the administrator's first; then the other users in bindings, and ServiceAccounts,
/// except those of the system.
fn identities(cluster: &Cluster) -> Vec<Identity> {
    let config = cluster.kubeconfig();
    let contexts = config.contexts().iter().map(|(name, context)| {
        let login = config.user(&context.user);
        let act_as = login.act_as.clone().filter(|_| context.user != ADMIN);
        Identity {
            name: name.clone(),
            namespace: context.namespace.to_string(),
            login: Some(AuthInfo { act_as, ..login }),
        }
    });

    let others =
        subjects(cluster).into_iter().filter(|(name, _)| !config.contexts().contains_key(name));
    let mut all: Vec<_> = contexts
        .chain(others.map(|(name, namespace)| Identity { name, namespace, login: None }))
        .collect();
    all.stable_sort_by_key(|identity| identity.name != administrators_context(cluster));
    all
}

impl Identity {
    fn commands(&self, cluster: &Cluster) -> Vec<String> {
        let config = cluster.kubeconfig();
        let name = quoted(&self.name);
        let own = administrators_context(cluster);
        let lines = match self.login {
            Some(_) => [
                config.user(ADMIN).act_as.map(|_| format!("unset users.{ADMIN}.act-as")),
                Some(format!("use-context {name}")),
            ],
            None => [
                (config.current_name() != own).then(|| format!("use-context {}", quoted(own))),
                Some(format!("set users.{ADMIN}.act-as {name}")),
            ],
        };
        lines.into_iter().flatten().map(|line| format!("kubectl config {line}")).collect()
    }

    fn fields(&self, context: &Context<'_>, current: &str) -> [Field; 3] {
        let method = context.text(match &self.login {
            None => "users-impersonation",
            Some(AuthInfo { certificate: Some(_), .. }) => "users-certificate",
            Some(AuthInfo { token: Some(_), .. }) => "users-token",
            Some(AuthInfo { password: Some(_), .. }) => "users-password",
            Some(_) => "users-no-credentials",
        });
        let you = if self.name == current { context.text("users-you") } else { String::new() };
        [Field::plain(&self.name), Field::muted(method), Field::new(you, Meaning::Accent)]
    }

    fn details(&self, context: &Context<'_>, cluster: &Cluster) -> Vec<Vec<Field>> {
        let credentials = self
            .login
            .as_ref()
            .map_or_else(|| cluster.credentials_of(&self.name), AuthInfo::credentials);
        let user = match cluster.identify(&credentials) {
            Ok(user) => user,
            Err(message) => {
                let text = format!("{} {message}", context.text("users-rejected"));
                return vec![vec![Field::new(text, Meaning::Bad)]];
            }
        };

        let modes: Vec<_> = cluster
            .deciding_server()
            .server
            .options()
            .modes
            .iter()
            .map(|mode| mode.as_str())
            .collect();
        let chain = [
            ("namespace", self.namespace.as_str().into()),
            ("modes", modes.join(context.symbols.pick(" → ", " > ")).into()),
        ];
        let who = format!("{} [{}]", user.name, user.groups.join(" "));
        let mut lines = vec![
            vec![Field::new(who, Meaning::Accent)],
            vec![Field::muted(context.locale.with("users-chain", &chain))],
        ];

        for (verb, kind) in QUESTIONS {
            let permission = Permission { verb, kind, namespace: &self.namespace };
            let (meaning, reason) = verdict(context, &user, &cluster.opinions(&user, permission));
            let request = format!("{verb} {}", kind.plural());
            lines.push(vec![Field::marked(request, meaning), Field::new(reason, meaning)]);
        }
        lines
    }
}

fn current(cluster: &Cluster) -> String {
    acting_as(cluster).unwrap_or_else(|| cluster.kubeconfig().current_name().to_owned())
}

impl Screen for UsersScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Users
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-users")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let Some(cluster) = context.cluster() else { return Vec::new() };
        let identities = identities(cluster);
        self.cursor = self.cursor.min(identities.len() - 1);
        if let Some(cursor) = scroll::moved(self.cursor, command, identities.len(), 8) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }

        match command {
            Command::Enter => {
                vec![Command::Kubectl(identities[self.cursor].commands(cluster).join(" && "))]
            }
            _ => Vec::new(),
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let cluster = context.cluster()?;
        let (identities, current) = (identities(cluster), current(cluster));
        let cursor = self.cursor.min(identities.len().checked_sub(1)?);

        let details = identities[cursor].details(context, cluster).into_iter();
        let (facts, verdicts): (Vec<_>, Vec<_>) = details.partition(|fields| fields.len() == 1);

        let mut board = Board::default();
        board.choices(Vec::new(), &identities, cursor, |identity| {
            identity.fields(context, &current).into()
        });
        board.facts(facts.concat());
        board.list(verdicts);
        board.into()
    }
}
