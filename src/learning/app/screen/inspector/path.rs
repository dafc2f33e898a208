//! The way of each client's requests through the application. Enter switches an assumed call off or
//! on, and asks *why* about any other hop.

use std::sync::Arc;

use podlab_explain::diagnosis::Subject;
use podlab_lab::request_path::{self, Hop, HopKind, HopState, RequestPath};
use podlab_model::ObjectKey;

use crate::command::Command;
use crate::context::Context;
use crate::dashboard::scene::Scene;
use crate::dashboard::{cache, file_fix};
use crate::outcome::report::Sentence;
use crate::outcome::words;
use crate::remark::Field;
use crate::screen::{Screen, scroll};
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::board::{Board, BoardBlock};
use crate::web::content::Content;

#[derive(Default)]
pub struct PathScreen {
    /// Only the paths through this object are listed. `None` lists all.
    through: Option<ObjectKey>,
    /// Among the hops of all listed paths.
    pub cursor: usize,
}

/// None while causes are secret.
pub fn paths(scene: &Scene<'_>) -> Arc<Vec<RequestPath>> {
    cache::recall(scene, (), || {
        if scene.is_secret() { Vec::new() } else { request_path::all(scene.cluster) }
    })
}

impl PathScreen {
    pub(super) fn of(context: &Context<'_>, key: &ObjectKey) -> Option<Self> {
        let scene = Scene::of(context)?;
        let key = scene.workload(key).map_or(key, |workload| &workload.id.0);
        let screen = Self { through: Some(key.clone()), cursor: 0 };
        paths(&scene).iter().any(|path| screen.lists(path)).then_some(screen)
    }

    fn lists(&self, path: &RequestPath) -> bool {
        let is_there = |key: &ObjectKey| {
            path.hops.iter().any(|hop| {
                hop.object == *key
                    || matches!(&hop.kind, HopKind::Call(Some(call)) if call.workload == *key)
            })
        };
        self.through.as_ref().is_none_or(is_there)
    }
}

/// The object, and what happens there.
pub fn fields(context: &Context<'_>, hop: &Hop) -> [Field; 2] {
    let counted = |id, count: usize| context.locale.with(id, &[("count", count.into())]);
    let text = match (&hop.kind, &hop.state) {
        (HopKind::Call(Some(call)), state) => {
            let id = match state {
                _ if !call.is_on => "path-off",
                HopState::Stops(_) => "path-assumed-fails",
                _ => "path-assumed",
            };
            context.sentence(id, &[("setting", call.callee.setting.as_deref().unwrap_or_default())])
        }
        (HopKind::Call(None), _) => context.text("path-written"),
        (_, HopState::Stops(_)) => context.text("path-stops"),
        (_, HopState::NotReached) => context.text("path-not-reached"),
        (HopKind::Ingress, _) => context.text("path-matches"),
        (HopKind::Service { endpoints }, _) => counted("path-endpoints", *endpoints),
        (HopKind::Workload { ready }, _) => counted("path-ready", *ready),
    };

    let meaning = match (&hop.state, &hop.kind) {
        (HopState::Passed, _) => Meaning::Good,
        (HopState::Stops(_), HopKind::Call(_)) => Meaning::Warning,
        (HopState::Stops(_), _) => Meaning::Bad,
        (HopState::NotReached, _) => Meaning::Muted,
    };
    let name = format!(
        "{}{}",
        context.symbols.pick("→ ", "> ").repeat(hop.depth),
        words::target(&hop.object)
    );
    [Field::marked(name, meaning), Field::muted(text)]
}

impl Screen for PathScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Path
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-path")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let Some(all) = Scene::of(context).as_ref().map(paths) else { return Vec::new() };
        let hops = Vec::from_iter(
            all.iter()
                .filter(|path| self.lists(path))
                .flat_map(|path| path.hops.iter().map(move |hop| (path, hop))),
        );
        if let Some(cursor) = scroll::moved(self.cursor, command, hops.len(), 4) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }

        let Some((path, hop)) = hops.get(self.cursor) else { return Vec::new() };
        match (command, &hop.kind) {
            (Command::Enter, HopKind::Call(Some(call))) => vec![Command::SwitchCall {
                caller: call.workload.name.to_string(),
                service: call.callee.service.to_string(),
            }],
            (Command::Why, HopKind::Call(Some(call))) => vec![Command::Explain(call.request())],
            (Command::Enter | Command::Why, _) if matches!(hop.state, HopState::Stops(_)) => {
                vec![Command::Explain(Subject::Load(Arc::clone(&path.client)))]
            }
            (Command::Enter | Command::Why, _) => vec![Command::Explain(hop.object.clone().into())],
            _ => Vec::new(),
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let (scene, mut board) = (Scene::of(context)?, Board::default());
        let all = paths(&scene);
        board.facts(all.is_empty().then(|| Field::muted(context.text("path-none"))));

        let mut first = 0;
        for path in all.iter().filter(|path| self.lists(path)) {
            board.heading(format!("GET {}", path.address));
            let rows = path.hops.iter().map(|hop| fields(context, hop).into()).collect();
            board.blocks.push(BoardBlock::Table {
                heads: Vec::new(),
                rows,
                cursor: Some(self.cursor),
                first,
            });

            let causes = path.hops.iter().filter_map(|hop| match &hop.state {
                HopState::Stops(cause) => Some(Sentence::new(
                    scene.printable(&context.locale.finding(cause)),
                    Meaning::Text,
                )),
                _ => None,
            });
            board.paragraph(causes.take(1).collect());
            if let Some(Hop { kind: HopKind::Call(Some(call)), .. }) =
                self.cursor.checked_sub(first).and_then(|index| path.hops.get(index))
            {
                board.paragraph(vec![Sentence::new(
                    context.text(if call.is_on { "path-switch-off" } else { "path-switch-on" }),
                    Meaning::Accent,
                )]);
            }
            first += path.hops.len();
        }

        if let Some(fix) = file_fix::offered(&scene) {
            board.heading(format!(
                "{}: 7 {}",
                context.text("file-fix-title"),
                file_fix::label(&scene, &fix)
            ));
            board.listing(
                file_fix::listing(&scene, &fix).into_iter().map(|line| line.text).collect(),
            );
        }
        board.into()
    }
}
