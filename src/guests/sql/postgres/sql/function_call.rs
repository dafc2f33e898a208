//! Plans function calls: resolves the function and coerces its arguments.

use sqlparser::ast::{
    BinaryOperator, DuplicateTreatment, Expr, Function, FunctionArg, FunctionArgExpr,
    FunctionArguments, Ident, Spanned,
};
use sqlparser::tokenizer::Location;

use super::aggregate::{self, Aggregate};
use super::error::SqlError;
use super::expr::{ConditionalFn, ExprNode, TypedExpr};
use super::functions;
use super::plan::Planner;
use super::relation::fold_case;
use super::types::SqlType;

impl Planner<'_, '_> {
    pub(super) fn plan_call(&mut self, function: &Function) -> Result<TypedExpr, SqlError> {
        let parts: Vec<&Ident> =
            function.name.0.iter().filter_map(|part| part.as_ident()).collect();
        let location = function.name.span().start;
        let Some(last) = parts.last() else {
            return Err(SqlError::new("a function without a name"));
        };
        let name = fold_case(last);
        if function.over.is_some() || function.filter.is_some() {
            return Err(SqlError::not_modelled("OVER and FILTER").at(location));
        }

        let mut arguments = Vec::new();
        let mut is_distinct = false;
        let mut is_star = false;
        if let FunctionArguments::List(list) = &function.args {
            is_distinct = list.duplicate_treatment == Some(DuplicateTreatment::Distinct);
            for argument in &list.args {
                match argument {
                    FunctionArg::Unnamed(FunctionArgExpr::Expr(expression)) => {
                        arguments.push(expression)
                    }
                    FunctionArg::Unnamed(FunctionArgExpr::Wildcard) => is_star = true,
                    other => {
                        return Err(
                            SqlError::not_modelled(&format!("the argument {other}")).at(location)
                        );
                    }
                }
            }
        }

        if let Some(name) = aggregate::lookup(&name) {
            return self.plan_aggregate(name, &arguments, is_distinct, is_star, location);
        }

        let planned =
            arguments.iter().map(|argument| self.plan(argument)).collect::<Result<Vec<_>, _>>()?;
        if ["coalesce", "greatest", "least", "nullif"].contains(&name.as_str())
            && !planned.is_empty()
        {
            return self.plan_conditional(&name, planned, &arguments);
        }

        // Other names for the same functions.
        let name = match name.as_str() {
            "ceiling" => "ceil",
            "substring" => "substr",
            "trim" => "btrim",
            "character_length" => "char_length",
            "mod" if let [one, other] = arguments.as_slice() => {
                return self.plan_binary(one, &BinaryOperator::Modulo, other);
            }
            name => name,
        };
        let kinds: Vec<SqlType> = planned.iter().map(|planned| planned.kind).collect();
        let Some((name, wanted, kind)) = functions::lookup(name, &kinds) else {
            return Err(unknown_function_error(name, &kinds).at(location));
        };

        let mut nodes = Vec::new();
        for ((own, wanted), expression) in planned.into_iter().zip(wanted).zip(arguments) {
            let wanted = match wanted {
                SqlType::Unknown if name == "concat" => SqlType::Text,
                SqlType::Unknown => own.kind,
                wanted => wanted,
            };
            nodes.push(self.coerce(own, wanted, expression.span().start)?.node);
        }
        Ok(TypedExpr { node: ExprNode::Call(name, nodes), kind })
    }

    fn plan_aggregate(
        &mut self,
        name: &'static str,
        arguments: &[&Expr],
        is_distinct: bool,
        is_star: bool,
        location: Location,
    ) -> Result<TypedExpr, SqlError> {
        // The arguments see the input rows, not the groups. Taking the grouping away also rejects a
        // nested aggregate.
        let Some(grouping) = self.grouping.take() else {
            return Err(SqlError::new("aggregate functions are not allowed here").at(location));
        };
        let planned =
            arguments.iter().map(|argument| self.plan(argument)).collect::<Result<Vec<_>, _>>();
        self.grouping = Some(grouping);
        let planned = planned?;

        let kinds: Vec<SqlType> = planned.iter().map(|own| own.kind).collect();
        if planned.is_empty() && !is_star && name == "count" {
            let text = "count(*) must be used to call a parameterless aggregate function";
            return Err(SqlError::new(text).at(location));
        }
        if !(aggregate::accepts_arguments(name, &kinds) || is_star && name == "count") {
            return Err(unknown_function_error(name, &kinds).at(location));
        }

        let mut planned = planned.into_iter();
        let argument = planned.next();
        let separator = planned.next().map(|own| own.node);
        Ok(self.register_aggregate(Aggregate { name, argument, separator, is_distinct }))
    }

    /// Adds an aggregate to the grouping, once however often it occurs, and returns its column.
    pub(super) fn register_aggregate(&mut self, aggregate: Aggregate) -> TypedExpr {
        let kind = aggregate.result_type();
        let grouping = self.grouping.get_or_insert_default();
        let known = grouping.aggregates.iter().position(|own| *own == aggregate);
        let index = known.unwrap_or_else(|| {
            grouping.aggregates.push(aggregate);
            grouping.aggregates.len() - 1
        });
        // In a grouped row the aggregates follow the keys.
        TypedExpr { node: ExprNode::Column(grouping.keys.len() + index), kind }
    }

    /// `COALESCE`, `GREATEST`, `LEAST` and `NULLIF`.
    fn plan_conditional(
        &mut self,
        name: &str,
        planned: Vec<TypedExpr>,
        arguments: &[&Expr],
    ) -> Result<TypedExpr, SqlError> {
        let choice = match name {
            "coalesce" => ConditionalFn::Coalesce,
            "greatest" => ConditionalFn::Greatest,
            "least" => ConditionalFn::Least,
            _ if planned.len() != 2 => return Err(SqlError::new("syntax error at or near \")\"")),
            _ => ConditionalFn::NullIf,
        };

        let locations: Vec<Location> =
            arguments.iter().map(|argument| argument.span().start).collect();
        let (nodes, kind) = self.unify_types(&name.to_uppercase(), planned, &locations)?;
        Ok(TypedExpr { node: ExprNode::Conditional(choice, nodes), kind })
    }
}

/// Tells a function that podlab lacks from one that PostgreSQL lacks too.
fn unknown_function_error(name: &str, kinds: &[SqlType]) -> SqlError {
    let list: Vec<String> = kinds.iter().map(|kind| kind.name()).collect();
    if NOT_MODELLED.split_whitespace().any(|known| known == name)
        || name.starts_with("pg_")
        || name.starts_with("json")
    {
        return SqlError::not_modelled(&format!("the function {name}"));
    }
    SqlError::new(format!("function {name}({}) does not exist", list.join(", ")))
        .with_hint("No function matches the given name and argument types. You might need to add explicit type casts.")
}

/// Common PostgreSQL functions that podlab lacks.
const NOT_MODELLED: &str = "age array_agg array_length array_to_string ascii chr cardinality concat_ws convert_from date_bin date_part \
date_trunc decode degrees dense_rank div encode exp extract first_value format generate_subscripts inet_server_addr lag last_value lastval \
lead ln log lpad make_date md5 ntile overlay percentile_cont pi position power radians rank regexp_match regexp_matches regexp_replace \
regexp_split_to_table row_number row_to_json rpad sha256 sign split_part starts_with statement_timestamp stddev string_to_array strpos \
timeofday to_char to_date to_json to_jsonb to_number to_timestamp translate trunc txid_current unnest uuidv7 variance width_bucket";
