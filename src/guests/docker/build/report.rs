//! The end of a build: the image with its names, or the error.
//!
//! Source: buildx, `commands/build.go`; buildah, `imagebuildah/executor.go`.

use std::sync::Arc;

use podlab_gotemplate::text::quote;
use podlab_model::suggest::closest;

use super::gaps::missing_start_file;
use super::progress::{Progress, excerpt};
use super::steps::reserve;
use super::{Build, StepResult, Stop};
use crate::commands::transfer::push_layers;
use crate::daemon::Call;
use crate::dockerfile::{KEYWORDS, ParseError, Problem, checks};
use crate::format::short;
use crate::image::{Image, digits};
use crate::tool::{Failure, TOOL_FAILED, Tool};

/// The Dockerfile, for quoting it.
#[derive(Debug)]
pub(super) struct Listing {
    pub(super) name: String,
    pub(super) text: String,
}

impl Build {
    pub(super) fn export(&mut self, call: &mut Call<'_>, mut image: Image) -> StepResult<()> {
        // A Dockerfile that is only a `FROM` gives its base.
        if image.history.last().is_none_or(|top| top.image_id.as_ref() != Some(&image.id)) {
            image.update_id();
        }
        if image.base.as_ref().is_none_or(|base| *base.info.id != *image.id) {
            image.update_digest();
        }

        if call.store().find_image(call.tool, &image.id).is_none() {
            reserve(call, image.config_json().len() as u64)?;
        }

        image.absent_start_file =
            missing_start_file(&image).filter(|file| self.is_left_out(&image, file));
        let image = Arc::new(image);
        call.keep(&image, None);
        for tag in &self.tags {
            call.keep(&image, Some(tag));
        }

        match call.tool {
            Tool::Docker => self.export_as_docker(call, &image)?,
            Tool::Podman => self.export_as_podman(call, &image),
        }
        self.sum_up_gaps(call, &image);
        if let Some(file) = call.line.flags.build.iidfile.get() {
            call.write_file(file, image.id.as_bytes());
        }
        Ok(())
    }

    fn export_as_docker(&mut self, call: &mut Call<'_>, image: &Arc<Image>) -> StepResult<()> {
        let progress = &mut self.progress;
        progress.begin(call, "exporting to image");
        progress.status(call, "exporting layers done");
        progress.status(call, &format!("writing image {} done", image.id));
        for (tag, typed) in self.tags.iter().zip(call.line.flags.build.tag.all()) {
            // The tag is shown only if it was written.
            let name = if typed.ends_with(":latest") || tag.tag.as_deref() != Some("latest") {
                tag.to_string()
            } else {
                tag.name()
            };
            progress.status(call, &format!("naming to {name} done"));
        }
        progress.done(call);

        for tag in self.tags.iter().filter(|_| call.line.flags.build.push) {
            progress.begin(call, &format!("pushing {tag} with docker"));
            let pushed = push_layers(call, image, tag);
            pushed.map_err(|failure| Stop { note: failure.note, ..Stop::new(failure.text) })?;
            for layer in image.layers().rev() {
                progress.status(call, &format!("pushing layer {} done", short(&layer.digest)));
            }
            progress.done(call);
        }

        let warnings = checks::warnings(&self.plan.file);
        if !warnings.is_empty() {
            let plural = if warnings.len() == 1 { "" } else { "s" };
            let found = format!("{} warning{plural} found", warnings.len());
            let list = warnings.join("\n - ");
            progress.print(call, &format!("\n {found} (use docker --debug to expand):\n - {list}"));
        }
        if progress.is_quiet {
            call.println(&image.id);
        }
        Ok(())
    }

    fn export_as_podman(&self, call: &mut Call<'_>, image: &Image) {
        let stage = *self.plan.order.last().expect("the target is among them");
        let first_tag = call.line.flags.build.tag.all().first().map_or("", String::as_str);
        let commit = format!("{}COMMIT {first_tag}", self.stage_prefix(stage));
        self.progress.say(call, commit.trim_end());
        self.progress.say(call, &format!("--> {}", short(&image.id)));

        let unused = self.plan.unused_arguments().join(" ");
        if !unused.is_empty() {
            let warning = format!("[Warning] one or more build args were not consumed: [{unused}]");
            self.progress.say(call, &warning);
        }
        for tag in &self.tags {
            self.progress.say(call, &format!("Successfully tagged {tag}"));
        }
        call.println(digits(&image.id));
    }
}

impl Stop {
    pub(super) fn of_parsing(tool: Tool, error: ParseError) -> Self {
        let ParseError { line, problem } = error;
        let place = line.as_ref().map_or(0, |line| line.first);
        let syntax = |text: String| {
            tool.pick(format!("dockerfile parse error on line {place}: {text}"), text.clone())
        };

        let stop = match (problem, tool) {
            (Problem::NotModelled(what), _) => Self::not_modelled(&what),
            (Problem::Syntax(text), _) => Self::new(syntax(text)),
            (Problem::Empty, _) => Self::new("file with no instructions"),
            (Problem::NoStage, Tool::Podman) => return Self::new("no FROM statement found"),
            (Problem::NoStage, Tool::Docker) if line.is_none() => {
                Self::new("dockerfile contains no stages to build")
            }
            (Problem::NoStage, Tool::Docker) => Self::new("no build stage in current context"),
            (Problem::UnknownInstruction(word), Tool::Podman) => Self::new(format!(
                "Build error: Unknown instruction: {}",
                quote(&word.to_uppercase())
            )),
            (Problem::UnknownInstruction(word), Tool::Docker) => {
                let near = closest(&word.to_uppercase(), KEYWORDS);
                let hint = near.map(|near| format!(" (did you mean {near}?)")).unwrap_or_default();
                Self::new(syntax(format!("unknown instruction: {word}{hint}")))
            }
        };
        Self { line: line.map(Box::new), ..stop }
    }

    /// Ends the progress, and words the error as the tool does.
    pub(super) fn report(
        self,
        call: &mut Call<'_>,
        progress: &mut Progress,
        file: &Listing,
    ) -> Failure {
        let Self { text, prefix, line, code, note } = self;
        // The line of `--label` is in no file.
        let line = line.filter(|line| line.first > 0);

        if call.tool == Tool::Podman {
            let step = line.filter(|line| line.keyword() != "FROM");
            let step = step.map(|line| format!("building at STEP \"{}\": ", line.text));
            let text = format!("Error: {}{text}", step.unwrap_or_default());
            return Failure::new(code.unwrap_or(TOOL_FAILED), &text).with_note(note);
        }

        progress.fail(call, &text);
        let place =
            line.map(|line| excerpt(&file.name, &file.text, &line) + "\n").unwrap_or_default();
        let text = format!("{place}ERROR: failed to build: failed to solve: {prefix}{text}");
        Failure::new(1, &text).with_note(note)
    }
}
