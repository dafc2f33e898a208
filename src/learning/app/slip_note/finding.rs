//! The sentences of the notes.

use podlab_explain::diagnosis::{HomeFile, Hunk, Message, Slip};
use podlab_model::ObjectKey;

podlab_explain::messages! {
    /// The texts of `slip-…` are those of refused manifests.
    #[derive(Clone)]
    pub(super) enum Finding {
        "note-prompt" => Prompt {},
        "note-dash" => Dash { sign: String },
        "note-quotes" => Quotes {},
        "note-space" => Space { code: String },
        "note-wide" => Wide { sign: String },
        "note-placeholder" => Placeholder { word: String },
        "note-misspelt" => Misspelt { word: String, meant: String },
        "note-twice" => Twice { word: String },
        "note-verb-first" => VerbFirst {},
        "note-not-forwarded" => NotForwarded { port: String },
        "note-port-taken" => PortTaken { port: String },
        "note-no-curl" => NoCurl {},
        "note-subcommand" => Subcommand { word: String, group: &'static str },
        "note-run" => Run {},
        "note-run-kind" => RunKind { word: String },
        "note-two-dashes" => TwoDashes { flag: String },
        "note-one-dash" => OneDash { flag: String },
        "note-split-flag" => SplitFlag { flag: String },
        "note-needs-flag" => NeedsFlag { word: String, flag: String },
        "note-kustomization" => Kustomization { word: String },
        "note-pair" => Pair { verb: String },
        "note-separator" => Separator {},
        "note-no-file" => NoFile { word: String, meant: String },
        "note-no-kind" => NoKind { word: String },
        "note-which-kind" => WhichKind { word: String, objects: String },
        "note-exists" => Exists { object: ObjectKey },
        "note-exists-with-data" => ExistsWithData { object: ObjectKey },
        "note-slash" => Slash { verb: String, kind: &'static str },
        "note-kind-twice" => KindTwice { word: String },
        "note-other-kind" => OtherKind { name: String, kind: &'static str, wanted: &'static str },
        "note-other-namespace" => OtherNamespace { object: ObjectKey, namespace: String, asked: String },
        "note-no-object" => NoObject { kind: &'static str, name: String, meant: String },
        "note-no-container" => NoContainer { object: ObjectKey, name: String, meant: String },
        "note-image-of" => ImageOf {},
        "note-bad-name" => BadName { name: String },
        "note-unsaved" => Unsaved { file: String },
        "note-unit" => Unit { value: String, meant: String },
        "note-cpus" => Cpus { value: String, cpus: i64, meant: String },
        "note-bytes" => Bytes { resource: String, value: String, meant: String },
        "note-millibytes" => Millibytes { resource: String, value: String, meant: String },
        "note-chart-version" => ChartVersion {},
        "note-yaml-quotes" => YamlQuotes {},
        "note-also-in-file" => AlsoInFile {},
        "note-needs-type" => NeedsType { verb: String },
        "note-no-label" => NoLabel { kind: &'static str, label: String, meant: String },
        "note-no-events" => NoEvents {},
        "slip-tab" => Tab {},
        "slip-space-after" => SpaceAfter { sign: &'static str },
        "slip-colon" => Colon { name: String },
        "slip-indent-top" => IndentTop { name: String, spaces: usize, found: usize, lines: usize },
        "slip-misspelt-field" => MisspeltField { name: String, meant: String },
        "slip-misspelt" => MisspeltValue { value: String, meant: String },
        "slip-missing" => Missing { name: String },
        "slip-then-replace" => ThenReplace { object: ObjectKey, command: String },
    }
}

impl Finding {
    /// Said of a command. The line 0 tells a text that there is no file.
    pub(super) fn without_file(self) -> Message {
        let mut message = Message::from(self);
        message.values.push(("line", 0_usize.into()));
        message
    }

    pub(super) fn in_file(self, file: &HomeFile, hunk: Hunk) -> Slip {
        let line = hunk.start + 1;
        let mut finding = Message::from(self);
        finding.values.extend([("file", file.path.as_str().into()), ("line", line.into())]);
        Slip {
            file: file.path.clone(),
            line,
            text: hunk.old.concat(),
            finding,
            correction: vec![hunk],
            obstacle: None,
            is_secret: false,
        }
    }
}

#[cfg(test)]
#[test]
fn every_sentence_has_its_text_in_every_language_and_uses_only_its_values() {
    for language in podlab_scenario::Language::ALL {
        let locale = crate::locale::Locale::new(language);
        for (id, names) in <Finding as podlab_explain::diagnosis::Sentences>::ALL {
            let names = names.iter().chain(&["file", "line"]);
            let values = names.map(|name| (*name, 2_usize.into())).collect();
            let text = locale.finding(&Message { id, values });
            assert!(!text.contains('{'), "{text}");
        }
    }
}
