//! The command line of `mysql`, `mysqladmin` and `mysqldump`.

use podlab_engine::SortedMap;

/// Those that have an effect here. The first five take the next argument as their value.
const NAMES: [(char, &str); 15] = [
    ('h', "host"),
    ('P', "port"),
    ('u', "user"),
    ('D', "database"),
    ('e', "execute"),
    ('p', "password"),
    ('N', "skip-column-names"),
    ('s', "silent"),
    ('B', "batch"),
    ('B', "databases"),
    ('A', "all-databases"),
    ('t', "table"),
    ('E', "vertical"),
    ('f', "force"),
    ('V', "version"),
];

#[derive(Clone, Debug, Default)]
pub(super) struct Options {
    values: SortedMap<char, String>,
    pub(super) operands: Vec<String>,
}

impl Options {
    pub(super) fn parse(args: &[String]) -> Result<Self, String> {
        let mut options = Self::default();
        let mut args = args.iter();
        while let Some(arg) = args.next() {
            if let Some(long) = arg.strip_prefix("--").filter(|long| *long != "password=") {
                let (name, value) =
                    long.split_once('=').map_or((long, None), |(name, value)| (name, Some(value)));
                if let Some((letter, _)) = NAMES.iter().find(|(_, known)| *known == name) {
                    options.set(*letter, value, arg, &mut args)?;
                }
            } else if let Some(letters) = arg.strip_prefix('-') {
                for (at, letter) in letters.char_indices().take_while(|(_, letter)| *letter != '-')
                {
                    let attached =
                        Some(&letters[at + letter.len_utf8()..]).filter(|rest| !rest.is_empty());
                    options.set(letter, attached, arg, &mut args)?;
                    // The rest of the argument was the value. A password can only be given this
                    // way.
                    if needs_value(letter) || letter == 'p' {
                        break;
                    }
                }
            } else {
                options.operands.push(arg.clone());
            }
        }
        Ok(options)
    }

    /// Without an attached value, an option that needs one takes the next of `rest`.
    fn set(
        &mut self,
        letter: char,
        attached: Option<&str>,
        arg: &str,
        rest: &mut std::slice::Iter<'_, String>,
    ) -> Result<(), String> {
        let value = match attached {
            Some(value) => value,
            None if needs_value(letter) => {
                rest.next().ok_or_else(|| format!("option '{arg}' requires an argument."))?
            }
            None => "",
        };
        self.values.insert(letter, value.to_owned());
        Ok(())
    }

    pub(super) fn get(&self, letter: char) -> Option<&String> {
        self.values.get(&letter)
    }

    pub(super) fn has(&self, letter: char) -> bool {
        self.values.contains_key(&letter)
    }
}

fn needs_value(letter: char) -> bool {
    NAMES[..5].iter().any(|(other, _)| *other == letter)
}
