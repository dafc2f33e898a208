//! The files of the images that come with podlab, cut into entries without parsing their YAML.

pub(super) const FILES: &[(&str, &str)] = &[
    ("system.yaml", include_str!("../../../assets/images/system.yaml")),
    ("servers.yaml", include_str!("../../../assets/images/servers.yaml")),
    ("runtimes.yaml", include_str!("../../../assets/images/runtimes.yaml")),
    ("tests.yaml", include_str!("../../../assets/images/tests.yaml")),
    ("documentation.yaml", include_str!("../../../assets/images/documentation.yaml")),
    ("databases.yaml", include_str!("../../../assets/images/databases.yaml")),
    ("mongo.yaml", include_str!("../../../assets/images/mongo.yaml")),
    ("languages.yaml", include_str!("../../../assets/images/languages.yaml")),
    ("installers.yaml", include_str!("../../../assets/images/installers.yaml")),
    ("books.yaml", include_str!("../../../assets/images/books.yaml")),
    ("lessons.yaml", include_str!("../../../assets/images/lessons.yaml")),
];

/// One image of a file.
pub(super) struct Entry {
    /// Its name, and then its aliases.
    pub(super) names: Vec<&'static str>,
    pub(super) from: Option<&'static str>,
    pub(super) text: &'static str,
}

/// An entry begins with `- name: nginx`. That line, `aliases` and `from` have no quotes.
pub(super) fn entries(file: &'static str) -> Vec<Entry> {
    let mut entries: Vec<Entry> = Vec::new();
    let mut offset = 0;
    for line in file.split_inclusive('\n') {
        if let Some(name) = line.strip_prefix("- name: ") {
            // The text of an entry reaches to the end of the file until the next one is found.
            let text = &file[offset..];
            if let Some(previous) = entries.last_mut() {
                previous.text = &previous.text[..previous.text.len() - text.len()];
            }
            entries.push(Entry { names: vec![name.trim_end()], from: None, text });
        } else if let Some(entry) = entries.last_mut() {
            if let Some(list) = line.strip_prefix("  aliases: [") {
                entry.names.extend(list.trim_end().trim_end_matches(']').split(", "));
            } else if let Some(from) = line.strip_prefix("  from: ") {
                entry.from = Some(from.trim_end());
            }
        }
        offset += line.len();
    }
    entries
}

#[cfg(test)]
mod tests {
    use podlab_model::yaml;
    use serde_json::json;

    use super::*;

    #[test]
    fn the_entries_are_those_that_a_yaml_parser_finds() {
        for (file, text) in FILES {
            let mut images = Vec::new();
            for entry in entries(text) {
                let image = yaml::plain::read(entry.text).unwrap()[0].take();
                assert_eq!(image["name"], entry.names[0]);
                assert_eq!(*image.get("aliases").unwrap_or(&json!([])), json!(entry.names[1..]));
                assert_eq!(image["from"].as_str(), entry.from);
                images.push(image);
            }
            assert!(
                json!(images) == yaml::plain::read(text).unwrap(),
                "an entry of {file} does not begin with `- name: `"
            );
        }
    }
}
