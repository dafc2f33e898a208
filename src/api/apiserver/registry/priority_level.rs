//! PriorityLevelConfigurations. Source: `pkg/apis/flowcontrol/{v1/defaults.go,validation}`.

use podlab_engine::SimTime;
use podlab_model::Meta;
use podlab_model::flowcontrol::{
    LimitedPriorityLevelConfiguration, PriorityLevelConfiguration, QueuingConfiguration,
};

use super::Strategy;
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::flow_control::MANDATORY;

/// Source: `PriorityLevelConcurrencyDefaultNominalConcurrencyShares` and the defaults of queues.
const DEFAULT_SHARES: i32 = 30;
const DEFAULT_QUEUES: i32 = 64;
const DEFAULT_HAND_SIZE: i32 = 8;
const DEFAULT_QUEUE_LENGTH: i32 = 50;
const QUEUES_MAX: i32 = 10_000_000;
/// A hand is dealt from this many bits of a hash. Source: `shufflesharding.MaxHashBits`.
const HASH_BITS: u32 = 60;

impl Strategy for PriorityLevelConfiguration {
    has_generation!();
    has_status!();

    fn set_defaults(&mut self) {
        let Some(spec) = &mut self.spec else { return };
        if let Some(exempt) = &mut spec.exempt {
            exempt.nominal_concurrency_shares.get_or_insert(0);
            exempt.lendable_percent.get_or_insert(0);
        }

        let Some(limited) = &mut spec.limited else { return };
        limited.nominal_concurrency_shares.get_or_insert(DEFAULT_SHARES);
        limited.lendable_percent.get_or_insert(0);
        if let Some(queuing) =
            limited.limit_response.as_mut().and_then(|response| response.queuing.as_mut())
        {
            let defaults = [
                (&mut queuing.queues, DEFAULT_QUEUES),
                (&mut queuing.hand_size, DEFAULT_HAND_SIZE),
                (&mut queuing.queue_length_limit, DEFAULT_QUEUE_LENGTH),
            ];
            for (number, default) in defaults {
                number.take_if(|number| *number == 0);
                number.get_or_insert(default);
            }
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = self.spec.clone().unwrap_or_default();
        let type_ = spec.type_.as_str();
        if (self.metadata.name() == "exempt") != (type_ == "Exempt") {
            let detail = "must be 'Exempt' if and only if `name` is 'exempt'";
            errors.invalid("spec.type", type_, detail);
        }

        match type_ {
            "Exempt" => {
                if spec.limited.is_some() {
                    errors.forbidden("spec.limited", "must be nil if the type is not Limited");
                }
                let exempt = spec.exempt.unwrap_or_default();
                let field = Path::new("spec.exempt");
                validate_shares(exempt.nominal_concurrency_shares, field, errors);
                validate_lendable(exempt.lendable_percent, field, errors);
            }
            "Limited" => {
                if spec.exempt.is_some() {
                    errors.forbidden("spec.exempt", "must be nil if the type is Limited");
                }
                let field = Path::new("spec.limited");
                match &spec.limited {
                    Some(limited) => validate_limited(limited, field, errors),
                    None => errors.required(field, "must not be empty when type is Limited"),
                }
            }
            other => errors.unsupported("spec.type", other, &["Exempt", "Limited"]),
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        let name = self.metadata.name();
        // The level `exempt` has nothing but `spec.exempt`, which may change.
        if MANDATORY.contains(&name) && name != "exempt" && self.spec != old.spec {
            let detail = format!("spec of '{name}' must equal the fixed value");
            errors.invalid("spec", serde_json::json!(self.spec), detail);
        }
    }
}

fn validate_shares(shares: Option<i32>, parent: Path<'_>, errors: &mut Errors) {
    if let Some(shares) = shares.filter(|shares| *shares < 0) {
        let field = parent.child("nominalConcurrencyShares");
        errors.invalid(field, shares, "must be a non-negative integer");
    }
}

fn validate_lendable(percent: Option<i32>, parent: Path<'_>, errors: &mut Errors) {
    if let Some(percent) = percent.filter(|percent| !(0..=100).contains(percent)) {
        let field = parent.child("lendablePercent");
        errors.invalid(field, percent, "must be between 0 and 100, inclusive");
    }
}

fn validate_limited(
    limited: &LimitedPriorityLevelConfiguration,
    field: Path<'_>,
    errors: &mut Errors,
) {
    validate_shares(limited.nominal_concurrency_shares, field, errors);

    // Upstream's messages say `Limited` where they mean `Queue`.
    let response = limited.limit_response.clone().unwrap_or_default();
    let parent = field.child("limitResponse");
    let at = parent.child("queuing");
    match (response.type_.as_str(), &response.queuing) {
        ("Reject", None) => {}
        ("Reject", Some(_)) => {
            errors.forbidden(at, "must be nil if limited.limitResponse.type is not Limited");
        }
        ("Queue", None) => {
            errors.required(at, "must not be empty if limited.limitResponse.type is Limited");
        }
        ("Queue", Some(queuing)) => validate_queuing(queuing, at, errors),
        (other, _) => errors.unsupported(parent.child("type"), other, &["Queue", "Reject"]),
    }

    validate_lendable(limited.lendable_percent, field, errors);
    if let Some(percent) = limited.borrowing_limit_percent.filter(|percent| *percent < 0) {
        let detail = "if specified, must be a non-negative integer";
        errors.invalid(field.child("borrowingLimitPercent"), percent, detail);
    }
}

fn validate_queuing(queuing: &QueuingConfiguration, field: Path<'_>, errors: &mut Errors) {
    let length = queuing.queue_length_limit.unwrap_or(DEFAULT_QUEUE_LENGTH);
    if length <= 0 {
        errors.invalid(field.child("queueLengthLimit"), length, "must be positive");
    }

    let queues = queuing.queues.unwrap_or(DEFAULT_QUEUES);
    if queues <= 0 {
        errors.invalid(field.child("queues"), queues, "must be positive");
    } else if queues > QUEUES_MAX {
        let detail = format!("must not be greater than {QUEUES_MAX}");
        errors.invalid(field.child("queues"), queues, detail);
    }

    let hand = queuing.hand_size.unwrap_or(DEFAULT_HAND_SIZE);
    let hands = u64::from(queues.unsigned_abs()).checked_pow(hand.unsigned_abs());
    let detail = if hand <= 0 {
        "must be positive".to_owned()
    } else if hand > queues {
        format!("should not be greater than queues ({queues})")
    } else if hands.is_none_or(|hands| hands > 1 << HASH_BITS) {
        format!(
            "required entropy bits of deckSize {queues} and handSize {hand} should not be greater \
             than {HASH_BITS}"
        )
    } else {
        return;
    };
    errors.invalid(field.child("handSize"), hand, detail);
}
