//! Bootstrap tokens, as `--enable-bootstrap-token-auth` accepts them.
//!
//! Source: `plugin/pkg/auth/authenticator/token/bootstrap`.

use podlab_engine::SimTime;
use podlab_etcd::Store;
use podlab_model::bootstrap_token::{self, AUTHENTICATION, BootstrapToken, GROUP, SECRET_PREFIX};
use podlab_model::core::Secret;
use podlab_model::{Kind, Meta, time};

use crate::request::User;
use crate::storage_key;
use crate::stored::Stored;

pub(super) fn user(text: &str, store: &Store<Stored>, now: SimTime) -> Option<User> {
    let given = BootstrapToken::parse(text)?;
    let name = format!("{SECRET_PREFIX}{}", given.id);
    let key = storage_key::for_object(Kind::Secret, bootstrap_token::NAMESPACE, &name);
    let secret = Stored::read_as::<Secret>(store.get(&key)?)?;
    let token = BootstrapToken::of(&secret)?;

    let is_valid = token.secret == given.secret
        && !secret.metadata.is_terminating()
        && token.is_good_for(AUTHENTICATION, time::timestamp(now))
        && token.groups.iter().all(|group| bootstrap_token::is_valid_group(group));

    let mut groups = vec![GROUP];
    groups.extend(token.groups.iter().map(String::as_str));
    groups.push(User::AUTHENTICATED);
    is_valid.then(|| User::new(&format!("system:bootstrap:{}", token.id), &groups))
}
