//! The variables that arithmetic sees during an expansion: the dynamic ones too, with `set -u`.

use podlab_machine::image::Dialect;

use super::{Variables, evaluate};
use crate::ending::UNSET_PARAMETER;
use crate::expand::{Expander, Pause};

struct Scope<'e, 'a, 'm> {
    expander: &'e mut Expander<'a, 'm>,
    /// The first one. [`Variables`] cannot fail, so the evaluation goes on but assigns no more.
    failure: Option<Pause>,
}

impl Expander<'_, '_> {
    pub(crate) fn eval_arithmetic(&mut self, text: &str) -> Result<i64, Pause> {
        let dialect = self.state.dialect;
        let status = self.state.status_by_dialect(2, 1);
        let mut scope = Scope { expander: self, failure: None };
        let value = evaluate(text, dialect, &mut scope);
        match scope.failure {
            Some(failure) => Err(failure),
            None => value.map_err(|error| Pause::Fail(error, status)),
        }
    }
}

impl Scope<'_, '_, '_> {
    /// The value of a variable that is not set.
    fn unset(&mut self, name: &str) -> String {
        let state = &self.expander.state;
        if state.options.nounset && state.dialect == Dialect::Bash {
            self.failure
                .get_or_insert(Pause::Fail(format!("{name}: unbound variable"), UNSET_PARAMETER));
        }
        String::new()
    }
}

impl Variables for Scope<'_, '_, '_> {
    fn get(&self, name: &str) -> String {
        self.expander.state.get(name)
    }

    fn set(&mut self, name: &str, value: i64) {
        if self.failure.is_none() && !self.expander.state.set(name, &value.to_string()) {
            self.failure = Some(self.expander.read_only_error(name));
        }
    }

    fn draw(&mut self, name: &str) -> String {
        let value = self.expander.state.value(name).map(|value| value.to_string());
        value.or_else(|| self.expander.dynamic_variable(name)).unwrap_or_else(|| self.unset(name))
    }

    fn has_named_elements(&self, name: &str) -> bool {
        self.expander.state.is_associative(name)
    }

    fn get_element(&mut self, name: &str, key: &str) -> String {
        if self.expander.state.variable(name).is_some() {
            return self.expander.state.get_element(name, key);
        }

        let elements = self.expander.dynamic_array(name);
        if elements.is_empty() {
            return self.unset(name);
        }
        key.parse().ok().and_then(|index| elements.into_iter().nth(index)).unwrap_or_default()
    }

    fn set_element(&mut self, name: &str, key: &str, value: i64) {
        if self.failure.is_none() {
            self.expander.state.set_element(name, key, value);
        }
    }
}
