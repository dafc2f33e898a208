//! The static tokens of `--token-auth-file`: lines of `token,user,uid,"group1,group2"`.
//!
//! Source: `apiserver/pkg/authentication/token/tokenfile`.

use std::sync::Arc;

use podlab_engine::SortedMap;

use crate::request::User;

#[derive(Clone, Debug, Default)]
pub(crate) struct TokenFile {
    users: SortedMap<String, Arc<User>>,
}

impl TokenFile {
    pub(crate) fn parse(path: &str, text: &str) -> Result<Self, String> {
        let mut users = SortedMap::new();
        for line in text.lines().filter(|line| !line.is_empty()) {
            let columns = columns(line);
            let [token, name, uid, rest @ ..] = columns.as_slice() else {
                return Err(format!(
                    "token file '{path}' must have at least 3 columns (token, user name, user \
                     uid), found {}",
                    columns.len()
                ));
            };

            let listed = rest.iter().take(1).flat_map(|groups| groups.split(','));
            let groups: Vec<&str> = listed.chain([User::AUTHENTICATED]).collect();
            if !token.is_empty() {
                users.insert(
                    (*token).to_owned(),
                    Arc::new(User { uid: (*uid).into(), ..User::new(name, &groups) }),
                );
            }
        }
        Ok(Self { users })
    }

    pub(crate) fn user(&self, token: &str) -> Option<&Arc<User>> {
        self.users.get(token)
    }
}

/// Splits a line at the commas that are not between quotes.
fn columns(line: &str) -> Vec<&str> {
    let mut is_quoted = false;
    let columns = line.split(|letter| {
        is_quoted ^= letter == '"';
        letter == ',' && !is_quoted
    });
    columns.map(|column| column.trim_matches('"')).collect()
}
