//! `podlab export FOLDER`: writes the learner's application for a real cluster, with a README.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::Context;

use podlab_app::locale::Locale;
use podlab_import::export::{Application, MANIFESTS, Requirement};
use podlab_scenario::Language;
use podlab_session::attempt::Attempt;

use super::attempt_folder::AttemptFolder;
use super::failure::{Failure, warn};
use super::sharing::SharingOptions;
use super::{attempt_file, environment, sources};

/// The lessons in which the shop grows, from the last to the first.
const SHOP_LESSONS: [&str; 7] = [
    "first-rollout",
    "first-volume",
    "first-config",
    "first-service",
    "first-deployment",
    "first-manifest",
    "first-pod",
];

#[derive(Debug, clap::Args)]
pub(crate) struct Export {
    /// The folder to write to, which must be new or empty.
    folder: PathBuf,
    /// A lesson that you have played, such as capstone-guestbook, or an attempt file [default: your
    /// shop from chapter 1].
    #[arg(long, value_name = "LESSON|FILE")]
    from: Option<String>,
    #[command(flatten)]
    sharing: SharingOptions,
}

pub(super) fn export(
    args: &Export,
    language: Option<Language>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let locale = Locale::new(language.unwrap_or_else(environment::language));
    let folder = args.folder.display().to_string();
    if args.folder.exists() && fs::read_dir(&args.folder).context(folder.clone())?.next().is_some()
    {
        return Err(Failure::input(format!("{folder} is not empty; specify a new folder")));
    }

    let (attempt, origin) = match played(args.from.as_deref())? {
        Some(attempt) => (attempt, "export-written"),
        None => (Attempt::new(sources::scenario(SHOP_LESSONS[0])?, 1), "export-written-unplayed"),
    };
    args.sharing.check_scenario(&attempt.scenario)?;
    let session = attempt.replay().map_err(Failure::input)?.without_checkpoints().finish();
    let lesson = session.scenario().name();
    let application = Application::of(session.cluster(), session.lesson())
        .map_err(|error| Failure::input(format!("{lesson}: {error}")))?;

    for (path, content) in application.files() {
        create(&args.folder.join(path), &content)?;
    }
    create(&args.folder.join("README.md"), &readme(&application, &locale))?;

    omissions(&application, &locale).into_iter().for_each(warn);
    writeln!(
        out,
        "{}",
        locale.with(origin, &[("folder", folder.into()), ("lesson", lesson.into())])
    )?;
    Ok(0)
}

/// The attempt that is named, or else the one that has got furthest with the shop.
fn played(name: Option<&str>) -> anyhow::Result<Option<Attempt>> {
    if name.is_some() {
        return attempt_file::find(name).map(Some);
    }
    let Some(data) = environment::data_folder() else { return Ok(None) };
    let attempts = AttemptFolder::in_data_folder(&data);
    let path = SHOP_LESSONS.into_iter().find_map(|lesson| attempts.latest_path(lesson));
    path.as_deref().map(attempt_file::parse).transpose()
}

fn create(path: &Path, content: &str) -> anyhow::Result<()> {
    let made = fs::create_dir_all(super::files::folder_of(path));
    made.and_then(|()| super::files::create(path, content.as_bytes()))
        .with_context(|| path.display().to_string())
}

/// A sentence for each thing that the folder lacks.
fn omissions(application: &Application, locale: &Locale) -> Vec<String> {
    let images = application.images.iter().filter(|image| image.build_command().is_none());
    let images =
        images.map(|it| locale.with("export-no-dockerfile", &[("image", it.to_string().into())]));

    let lists = [("export-left", &application.left), ("export-changed", &application.changed)];
    let lists = lists.into_iter().filter(|(_, names)| !names.is_empty());
    images
        .chain(lists.map(|(id, names)| locale.with(id, &[("objects", names.join(", ").into())])))
        .collect()
}

fn readme(application: &Application, locale: &Locale) -> String {
    let mut parts = vec![format!("# {}", locale.text("export-title")), locale.text("export-intro")];
    parts.extend(omissions(application, locale));
    let mut step = |id: &str, commands: Vec<String>| {
        if !commands.is_empty() {
            parts.extend([locale.text(id), format!("```sh\n{}\n```", commands.join("\n"))]);
        }
    };
    let with_images = |first: &str, load: &str| {
        let loads = application.images.iter().map(|image| format!("{load} {image}"));
        [first.to_owned()].into_iter().chain(loads).collect()
    };
    let requirements = application.requirements();
    let has_policies = requirements.contains(&Requirement::Policies);
    let minikube = if has_policies { "minikube start --cni calico" } else { "minikube start" };

    step("export-build", application.images.iter().filter_map(|it| it.build_command()).collect());
    step("export-kind", with_images("kind create cluster", "kind load docker-image"));
    step("export-minikube", with_images(minikube, "minikube image load"));
    step(
        "export-apply",
        vec![
            "kubectl config current-context".to_owned(),
            format!("kubectl apply -f {MANIFESTS}"),
            "kubectl get pods -A".to_owned(),
        ],
    );
    step("export-visit", Vec::from_iter(application.port_forward()));

    parts.extend(requirements.into_iter().map(|requirement| {
        locale.text(match requirement {
            Requirement::Storage => "export-needs-storage",
            Requirement::Ingress => "export-needs-ingress",
            Requirement::Gateway => "export-needs-gateway",
            Requirement::Metrics => "export-needs-metrics",
            Requirement::Policies => "export-needs-policies",
            Requirement::Secrecy => "export-has-secrets",
        })
    }));
    parts.push(locale.text("export-elsewhere"));
    parts.join("\n\n") + "\n"
}
