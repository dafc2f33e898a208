//! Something that one command applies, and that command.

use podlab_kubectl::words::quoted;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    File(String),
    /// It has a `generateName`, which `apply` refuses.
    FileToCreate(String),
    Kustomization(String),
    Chart(Chart),
    /// helm installs nothing of a chart if the cluster lacks one of its kinds, while kubectl does.
    RenderedChart(Chart),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chart {
    pub(super) path: String,
    pub(super) release: String,
    /// The path of a file such as `values-prod.yaml`.
    pub(super) values: Option<String>,
    /// Whether `charts/` lacks dependencies, all of which are in other folders of the repository.
    pub(super) needs_packing: bool,
}

impl Source {
    #[must_use]
    pub fn command(&self) -> String {
        match self {
            Self::File(path) => format!("kubectl apply -f {}", word(path)),
            Self::FileToCreate(path) => format!("kubectl create -f {}", word(path)),
            Self::Kustomization(path) => format!("kubectl apply -k {}", word(path)),
            Self::Chart(chart) => chart.helm("upgrade --install"),
            Self::RenderedChart(chart) => format!("{} | kubectl apply -f -", chart.template()),
        }
    }

    /// Whether running its command twice does no harm.
    #[must_use]
    pub fn is_repeatable(&self) -> bool {
        !matches!(self, Self::FileToCreate(_))
    }

    /// An error of its command, so that it is the same for each overlay of a broken base.
    #[must_use]
    pub fn without_path(&self, error: &str) -> String {
        match self {
            Self::Kustomization(path) => error.replace(path, ""),
            _ => error.to_owned(),
        }
    }

    /// The command that prints the objects, unless they stand in a file.
    pub(super) fn build_command(&self) -> Option<String> {
        match self {
            Self::File(_) | Self::FileToCreate(_) => None,
            Self::Kustomization(path) => Some(format!("kubectl kustomize {}", word(path))),
            Self::Chart(chart) | Self::RenderedChart(chart) => Some(chart.template()),
        }
    }

    /// What tells it from all others.
    #[must_use]
    pub fn path(&self) -> &str {
        match self {
            Self::File(path) | Self::FileToCreate(path) | Self::Kustomization(path) => path,
            Self::Chart(it) | Self::RenderedChart(it) => it.values.as_ref().unwrap_or(&it.path),
        }
    }

    #[must_use]
    pub fn is_file(&self) -> bool {
        matches!(self, Self::File(_) | Self::FileToCreate(_))
    }
}

impl Chart {
    fn template(&self) -> String {
        self.helm("template --include-crds --skip-tests")
    }

    fn helm(&self, verb: &str) -> String {
        let path = quoted(&format!("./{}", self.path));
        let mut line = format!("helm {verb} {} {path}", self.release);
        if let Some(values) = &self.values {
            line += &format!(" -f {}", word(values));
        }
        if self.needs_packing { format!("helm dependency update {path} && {line}") } else { line }
    }
}

/// A path must not look like an option.
fn word(path: &str) -> String {
    match path {
        "" => ".".to_owned(),
        path if path.starts_with('-') => quoted(&format!("./{path}")),
        path => quoted(path),
    }
}
