//! The users that the learner can act as, their permissions, and the authorizer that decides.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::pane::users::{administrators_context, subjects, verdict};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::access::acting_as;
use podlab_app::symbols::Meaning;
use podlab_app::web::board::{Board, Field};
use podlab_app::web::content::Content;
use podlab_engine::Sort;
use podlab_model::Kind;
use podlab_session::Cluster;
use podlab_session::access::Permission;
use podlab_session::access::kubeconfig::{ADMIN, AuthInfo};
use podlab_session::quoted;

use super::Screen;
use super::ui_command::UiCommand;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

/// Enough to tell a viewer, a developer, a project admin and an administrator apart.
const QUESTIONS: [(&str, Kind); 6] = [
    ("list", Kind::Pod),
    ("create", Kind::Deployment),
    ("list", Kind::Secret),
    ("create", Kind::RoleBinding),
    ("update", Kind::ResourceQuota),
    ("list", Kind::Node),
];
/// The rows below the list: a gap, the user, the chain and the questions.
const DETAIL_ROWS: usize = QUESTIONS.len() + 3;

#[derive(Default)]
pub(crate) struct UsersScreen {
    cursor: usize,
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
    /// The kubectl lines that switch to it.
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

    /// Its name, how it logs in, and whether the learner acts as it.
    fn fields(&self, context: &ScreenContext<'_>, current: &str) -> [Field; 3] {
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

    fn row(&self, context: &ScreenContext<'_>, is_selected: bool, current: &str) -> Line<'static> {
        let [name, method, you] = self.fields(context, current);
        let symbol = context.theme.pointer(is_selected);
        context.spans(vec![
            (
                format!("{symbol} {}", text::fit(&name.text, 44, "~")),
                if is_selected { Meaning::Selected } else { Meaning::Text },
            ),
            (format!(" {}", text::fit(&method.text, 20, "~")), Meaning::Muted),
            (you.text, you.meaning),
        ])
    }

    fn details(&self, context: &ScreenContext<'_>, cluster: &Cluster) -> Vec<Vec<Field>> {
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
            ("modes", modes.join(context.theme.pick(" → ", " > ")).into()),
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

fn detail_line(context: &ScreenContext<'_>, fields: &[Field], columns: usize) -> Line<'static> {
    let text =
        Vec::from_iter(fields.iter().map(|it| format!(" {:<23}", context.words_of(it)))).concat();
    let meaning = fields.first().map_or(Meaning::Text, |first| first.meaning);
    context.line(text::cut(text.trim_end(), columns, context.theme.ellipsis()), meaning)
}

impl Screen for UsersScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Users
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-users")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let Some(cluster) = context.cluster() else { return Vec::new() };
        let identities = identities(cluster);
        self.cursor = self.cursor.min(identities.len() - 1);
        if let Some(cursor) = scroll::moved(self.cursor, action, identities.len(), 8) {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }

        match action {
            Action::Enter => {
                vec![UiCommand::Kubectl(identities[self.cursor].commands(cluster).join(" && "))]
            }
            _ => Vec::new(),
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(cluster) = context.cluster() else { return };
        let inside =
            pane::section(buffer, area, context.theme, &self.title(context), pane::Focus::Here);
        let identities = identities(cluster);
        let current = current(cluster);

        let cursor = self.cursor.min(identities.len() - 1);
        let height = usize::from(inside.height).saturating_sub(DETAIL_ROWS).max(1);
        let first = scroll::first(cursor, identities.len(), height);
        hits.add_rows(inside, first..identities.len().min(first + height), cursor);

        let shown = identities.iter().enumerate().skip(first).take(height);
        let mut lines: Vec<_> = shown
            .map(|(index, identity)| identity.row(context, index == cursor, &current))
            .collect();

        lines.push(Line::default());
        let details = identities[cursor].details(context, cluster);
        lines.extend(details.iter().map(|it| detail_line(context, it, inside.width.into())));
        text::put_lines(buffer, inside, &lines);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let cluster = context.cluster()?;
        let (identities, current) = (identities(cluster), current(cluster));
        let cursor = self.cursor.min(identities.len().checked_sub(1)?);
        let rows = identities.iter().map(|identity| identity.fields(context, &current).into());
        let details = identities[cursor].details(context, cluster).into_iter();
        let (facts, verdicts): (Vec<_>, Vec<_>) = details.partition(|fields| fields.len() == 1);

        let mut board = Board::default();
        board.table(Vec::new(), rows.collect(), Some(cursor));
        board.facts(facts.concat());
        board.list(verdicts);
        board.into()
    }
}
