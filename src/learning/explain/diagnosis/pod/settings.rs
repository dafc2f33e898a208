//! What a container is told by variables, arguments and mounted files, and which variables its
//! programs read.

use podlab_machine::fs::Node;
use podlab_machine::kernel::Container as Instance;
use podlab_model::core::{Volume, VolumeMount};

use super::references::{self, Variable};
use super::site::Member;

/// No more scripts of one container are read, and none that is longer.
const SCRIPTS_MAX: usize = 8;
const SCRIPT_BYTES_MAX: u64 = 64 << 10;

/// The variables of the programs that podlab has code for, by the names of those programs.
const BUILT_IN_READERS: [(&str, &str); 7] = [
    ("psql", "PGHOST PGPORT PGUSER PGPASSWORD PGDATABASE"),
    ("postgres", "POSTGRES_USER POSTGRES_PASSWORD POSTGRES_PASSWORD_FILE POSTGRES_DB PGDATA"),
    ("redis-cli", "REDISCLI_AUTH"),
    ("mysql", "MYSQL_PWD MYSQL_HOST"),
    ("mysqld", "MYSQL_USER MYSQL_PASSWORD MYSQL_DATABASE MYSQL_ROOT_PASSWORD"),
    ("mariadbd", "MARIADB_USER MARIADB_PASSWORD MARIADB_DATABASE MARIADB_ROOT_PASSWORD"),
    (
        "apache2-foreground",
        "WORDPRESS_DB_HOST WORDPRESS_DB_USER WORDPRESS_DB_PASSWORD WORDPRESS_DB_NAME",
    ),
];

/// A variable that a program reads.
pub(super) struct Reading {
    pub(super) name: String,
    /// Whether the program has no default for it.
    pub(super) is_required: bool,
}

/// A volume of the Pod, and what a container sees of it.
pub(super) struct Mounted<'c> {
    pub(super) volume: &'c Volume,
    /// Among the Pod's volumes.
    pub(super) position: usize,
    /// With its index; `None` if this container does not mount the volume.
    pub(super) mount: Option<(usize, &'c VolumeMount)>,
}

/// The volumes that somebody wrote, once for each mount. That of the ServiceAccount is left out.
pub(super) fn volumes(member: Member<'_>) -> Vec<Mounted<'_>> {
    let pod = member.site.pod;
    let all = pod.spec.volumes.iter().flatten().enumerate();
    let written = all.filter(|(_, it)| !pod.volume_name(&it.name).starts_with("kube-api-access"));

    let mut found = Vec::new();
    for (position, volume) in written {
        let mounts = member.spec.volume_mounts.iter().flatten().enumerate();
        let mut own: Vec<_> = mounts.filter(|(_, it)| it.name == volume.name).map(Some).collect();
        if own.is_empty() {
            own.push(None);
        }
        found.extend(own.into_iter().map(|mount| Mounted { volume, position, mount }));
    }
    found
}

impl Mounted<'_> {
    pub(super) fn path(&self) -> Option<&str> {
        Some(self.mount?.1.mount_path.trim_end_matches('/'))
    }

    /// The files that come from ConfigMaps and Secrets, each named as it is in the volume.
    pub(super) fn files(&self, member: Member<'_>) -> Vec<Variable> {
        let all = references::of_volume(member.site, self.position, self.volume);
        all.iter().flat_map(|reference| reference.files(member.cluster())).collect()
    }
}

/// Variables by their names, arguments without a name, and mounted files by their paths.
pub(super) fn all(member: Member<'_>) -> Vec<Variable> {
    let mut found = references::variables(member);
    for (list, words) in [("command", &member.spec.command), ("args", &member.spec.args)] {
        found.extend(words.iter().flatten().enumerate().map(|(index, word)| Variable {
            name: String::new(),
            value: word.clone(),
            field: member.field(&format!("/{list}/{index}")),
        }));
    }

    for mounted in volumes(member) {
        let (Some(path), Some((_, mount))) = (mounted.path(), mounted.mount) else { continue };
        found.extend(mounted.files(member).into_iter().filter_map(|file| {
            let name = match mount.sub_path.as_deref().filter(|it| !it.is_empty()) {
                Some(only) => (only == file.name).then(|| path.to_owned())?,
                None => format!("{path}/{}", file.name),
            };
            Some(Variable { name, ..file })
        }));
    }
    found
}

/// The first setting that has this host, port or path in it as a whole word.
pub(super) fn naming(member: Member<'_>, word: &str) -> Option<Variable> {
    all(member).into_iter().find(|setting| position_of(&setting.value, word).is_some())
}

/// Where a text has a word. A name of a file may follow a path, and a domain may follow a host.
pub(super) fn position_of(text: &str, word: &str) -> Option<usize> {
    let is_part = |sign: char| sign.is_alphanumeric() || sign == '-' || sign == '_';
    let mut starts = text.match_indices(word).map(|(start, _)| start);
    starts.find(|start| {
        let (before, after) = (&text[..*start], &text[start + word.len()..]);
        let is_in_path = before.ends_with('/') && !before.ends_with("//") && !word.starts_with('/');
        !before.ends_with(is_part)
            && !before.ends_with('.')
            && !is_in_path
            && !after.starts_with(is_part)
    })
}

/// Its command line, the scripts of its image that it runs, and the files that it mounts.
pub(super) fn program_texts(member: Member<'_>, instance: &Instance) -> Vec<String> {
    let sandbox = member.site.machine().sandbox(instance.sandbox);
    let processes = sandbox.into_iter().flat_map(|sandbox| sandbox.processes.values());
    let own = processes.filter(|it| it.container == Some(instance.id) && it.exec.is_none());

    let mut texts = vec![instance.argv.join(" ")];
    texts.extend(own.map(|process| process.argv.join(" ")));
    texts.extend(all(member).into_iter().filter(|it| it.name.starts_with('/')).map(|it| it.value));

    // A script names the next one.
    let mut read: Vec<String> = Vec::new();
    let mut index = 0;
    while let Some(text) = texts.get(index).cloned() {
        for path in paths_in(&text) {
            if read.len() < SCRIPTS_MAX && !read.iter().any(|known| known == path) {
                let is_sourced =
                    [". ", "source "].iter().any(|it| text.contains(&format!("{it}{path}")));
                let Some(script) = script_at(instance, path, is_sourced) else { continue };
                texts.push(script);
                read.push(path.to_owned());
            }
        }
        index += 1;
    }
    texts
}

pub(super) fn script_at(instance: &Instance, path: &str, is_sourced: bool) -> Option<String> {
    let Node::File(file) = instance.root.follow(path)? else { return None };
    let bytes = Some(file).filter(|file| file.len() <= SCRIPT_BYTES_MAX)?.bytes();
    (is_sourced || bytes.starts_with(b"#!") || path.ends_with(".sh"))
        .then(|| String::from_utf8_lossy(&bytes).into())
}

/// The absolute paths in a text.
pub(super) fn paths_in(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|sign: char| !sign.is_alphanumeric() && !"/._-".contains(sign));
    let paths = words.map(|word| word.trim_start_matches('-').trim_end_matches('.'));
    paths.filter(|word| word.len() > 1 && word.starts_with('/') && !word.starts_with("//"))
}

/// The variables that its scripts and configuration files name, and those of the programs that it
/// runs.
pub(super) fn readings(member: Member<'_>, instance: &Instance) -> Vec<Reading> {
    let mut texts = program_texts(member, instance);
    let words = member.spec.command.iter().chain(&member.spec.args).flatten();
    texts.extend(words.cloned());

    let runs = |program: &str| {
        texts.iter().any(|text| text.split([' ', '\n', '(', '/']).any(|it| it == program))
    };
    let readers = BUILT_IN_READERS.iter().filter(|(program, _)| runs(program));
    let built_in = readers.flat_map(|(_, names)| names.split(' '));
    let mut found: Vec<Reading> =
        built_in.map(|name| Reading { name: name.to_owned(), is_required: false }).collect();

    for program in &instance.image.spec.programs {
        let described = serde_json::to_string(program).expect("a description is plain data");
        let optional = described.split("${env:").skip(1).map(name_at);
        let required = program.requires_env.iter().flat_map(|it| &it.any_of).map(String::as_str);
        found.extend(
            optional.chain(required).map(|it| Reading { name: it.to_owned(), is_required: false }),
        );
    }

    for text in &texts {
        for rest in text.split('$').skip(1).map(|rest| rest.trim_start_matches(['{', '('])) {
            let name = name_at(rest);
            let is_assigned = texts.iter().any(|text| text.contains(&format!("{name}=")));
            let has_default =
                [":-", ":+", ":=", "-", "+"].iter().any(|it| rest[name.len()..].starts_with(it));
            // A reading with a default excuses the others, as in `${A:+-x $A}`.
            let is_excused = has_default || text.contains(&format!("{{{name}:+"));
            if is_variable_name(name) && !is_assigned {
                found.push(Reading { name: name.to_owned(), is_required: !is_excused });
            }
        }
    }
    found
}

fn name_at(text: &str) -> &str {
    &text[..text
        .find(|sign: char| !sign.is_ascii_alphanumeric() && sign != '_')
        .unwrap_or(text.len())]
}

/// Whether it is written as the names of environment variables are.
pub(super) fn is_variable_name(word: &str) -> bool {
    word.len() > 2
        && word.starts_with(|sign: char| sign.is_ascii_uppercase())
        && word
            .chars()
            .all(|sign| sign.is_ascii_uppercase() || sign.is_ascii_digit() || sign == '_')
}
