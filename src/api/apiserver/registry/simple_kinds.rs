//! Kinds with little validation of their own: ControllerRevision, and the review kinds, which are
//! never stored.

use podlab_model::apps::ControllerRevision;
use podlab_model::authentication::{SelfSubjectReview, TokenReview};
use podlab_model::authorization::{
    LocalSubjectAccessReview, SelfSubjectAccessReview, SelfSubjectRulesReview, SubjectAccessReview,
};

use super::Strategy;
use crate::field_errors::Errors;

impl Strategy for ControllerRevision {
    fn validate(&self, errors: &mut Errors) {
        errors.non_negative("revision", Some(self.revision));
        match &self.data {
            None => errors.required("data", "data is mandatory"),
            Some(data) if !data.0.is_object() => {
                errors.required("data", "data must be a valid JSON object");
            }
            Some(_) => {}
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if self.data != old.data {
            errors.invalid("data", serde_json::json!(self.data), "field is immutable");
        }
    }
}

impl Strategy for SelfSubjectReview {}
impl Strategy for TokenReview {}
impl Strategy for LocalSubjectAccessReview {}
impl Strategy for SelfSubjectAccessReview {}
impl Strategy for SelfSubjectRulesReview {}
impl Strategy for SubjectAccessReview {}
