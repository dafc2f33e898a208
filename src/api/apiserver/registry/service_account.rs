//! ServiceAccounts. Source: `pkg/registry/core/serviceaccount/strategy.go`.

use podlab_model::core::ServiceAccount;

use super::Strategy;

impl Strategy for ServiceAccount {}
