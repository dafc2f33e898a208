//! SQL data types: their names, limits and implicit conversions.

use serde::{Deserialize, Serialize};
use sqlparser::ast::{CharacterLength, DataType, ExactNumberInfo, TimezoneInfo};

use super::error::SqlError;
use super::value::Value;

/// The longest `char(…)` and `varchar(…)`. Source: `MaxAttrSize` in `htup_details.h`.
const LENGTH_MAX: u64 = 10_485_760;
/// The longest `numeric(…)`. Source: `NUMERIC_MAX_PRECISION` in `numeric.h`.
const PRECISION_MAX: u64 = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum SqlType {
    Boolean,
    Small,
    Integer,
    Big,
    /// With precision and scale, if they are declared.
    Numeric(Option<(u32, u32)>),
    Real,
    Double,
    Text,
    Varchar(Option<u32>),
    Char(u32),
    Name,
    Date,
    Timestamp,
    Timestamptz,
    Interval,
    Uuid,
    Json,
    Jsonb,
    /// A string literal whose type is not resolved yet.
    Unknown,
    Void,
}

impl SqlType {
    pub(crate) fn from_ast(data_type: &DataType) -> Result<Self, SqlError> {
        Ok(match data_type {
            DataType::Boolean | DataType::Bool => Self::Boolean,
            DataType::SmallInt(_) | DataType::Int2(_) => Self::Small,
            DataType::Int(_) | DataType::Integer(_) | DataType::Int4(_) => Self::Integer,
            DataType::BigInt(_) | DataType::Int8(_) => Self::Big,
            DataType::Numeric(info) | DataType::Decimal(info) | DataType::Dec(info) => {
                Self::Numeric(precision(info)?)
            }
            DataType::Real | DataType::Float4 => Self::Real,
            DataType::Float(_)
            | DataType::Float8
            | DataType::DoublePrecision
            | DataType::Double(_) => Self::Double,
            DataType::Text => Self::Text,
            DataType::Varchar(own)
            | DataType::CharacterVarying(own)
            | DataType::CharVarying(own) => Self::Varchar(length("varchar", own)?),
            DataType::Char(own) | DataType::Character(own) => {
                Self::Char(length("char", own)?.unwrap_or(1))
            }
            DataType::Date => Self::Date,
            DataType::Timestamp(_, TimezoneInfo::WithTimeZone | TimezoneInfo::Tz) => {
                Self::Timestamptz
            }
            DataType::Timestamp(..) => Self::Timestamp,
            DataType::Interval { .. } => Self::Interval,
            DataType::Uuid => Self::Uuid,
            DataType::JSON => Self::Json,
            DataType::JSONB => Self::Jsonb,
            // The type of the argument of `nextval`, which is a name.
            DataType::Regclass => Self::Text,
            other => {
                return Err(SqlError::not_modelled(&format!(
                    "the type {}",
                    other.to_string().to_lowercase()
                )));
            }
        })
    }

    /// As `\d` names it.
    pub(crate) fn name(self) -> String {
        match self {
            Self::Boolean => "boolean".into(),
            Self::Small => "smallint".into(),
            Self::Integer => "integer".into(),
            Self::Big => "bigint".into(),
            Self::Numeric(None) => "numeric".into(),
            Self::Numeric(Some((precision, scale))) => format!("numeric({precision},{scale})"),
            Self::Real => "real".into(),
            Self::Double => "double precision".into(),
            Self::Text => "text".into(),
            Self::Varchar(None) => "character varying".into(),
            Self::Varchar(Some(length)) => format!("character varying({length})"),
            Self::Char(length) => format!("character({length})"),
            Self::Name => "name".into(),
            Self::Date => "date".into(),
            Self::Timestamp => "timestamp without time zone".into(),
            Self::Timestamptz => "timestamp with time zone".into(),
            Self::Interval => "interval".into(),
            Self::Uuid => "uuid".into(),
            Self::Json => "json".into(),
            Self::Jsonb => "jsonb".into(),
            Self::Unknown => "unknown".into(),
            Self::Void => "void".into(),
        }
    }

    /// The default column name for a cast to this type.
    pub(crate) fn short_name(self) -> &'static str {
        match self {
            Self::Boolean => "bool",
            Self::Small => "int2",
            Self::Integer => "int4",
            Self::Big => "int8",
            Self::Numeric(_) => "numeric",
            Self::Real => "float4",
            Self::Double => "float8",
            Self::Text | Self::Unknown | Self::Void => "text",
            Self::Varchar(_) => "varchar",
            Self::Char(_) => "bpchar",
            Self::Name => "name",
            Self::Date => "date",
            Self::Timestamp => "timestamp",
            Self::Timestamptz => "timestamptz",
            Self::Interval => "interval",
            Self::Uuid => "uuid",
            Self::Json => "json",
            Self::Jsonb => "jsonb",
        }
    }

    pub(crate) fn is_number(self) -> bool {
        self.numeric_rank().is_some()
    }

    pub(crate) fn is_integer(self) -> bool {
        matches!(self, Self::Small | Self::Integer | Self::Big)
    }

    pub(crate) fn is_text(self) -> bool {
        matches!(self, Self::Text | Self::Varchar(_) | Self::Char(_) | Self::Name | Self::Unknown)
    }

    /// Mixed numeric operands are promoted to the type with the higher rank.
    pub(crate) fn numeric_rank(self) -> Option<u8> {
        Some(match self {
            Self::Small => 0,
            Self::Integer => 1,
            Self::Big => 2,
            Self::Numeric(_) => 3,
            Self::Real => 4,
            Self::Double => 5,
            _ => return None,
        })
    }

    fn bounds(self) -> Option<(i64, i64)> {
        match self {
            Self::Small => Some((i64::from(i16::MIN), i64::from(i16::MAX))),
            Self::Integer => Some((i64::from(i32::MIN), i64::from(i32::MAX))),
            _ => None,
        }
    }

    /// Fails if the number is `None` or out of this type's range.
    pub(crate) fn checked_integer(self, number: Option<i64>) -> Result<Value, SqlError> {
        match number {
            Some(number)
                if self.bounds().is_none_or(|(low, high)| (low..=high).contains(&number)) =>
            {
                Ok(Value::Integer(number))
            }
            _ => Err(SqlError::new(format!("{} out of range", self.name()))),
        }
    }

    /// The type to which both convert implicitly, if any. `Unknown` takes the other type.
    pub(crate) fn common_type(self, other: Self) -> Option<Self> {
        Some(match (self, other) {
            (Self::Unknown, known) | (known, Self::Unknown) => known,
            (one, other) if one == other => one,
            (Self::Timestamptz, Self::Date | Self::Timestamp)
            | (Self::Date | Self::Timestamp, Self::Timestamptz) => Self::Timestamptz,
            (Self::Timestamp, Self::Date) | (Self::Date, Self::Timestamp) => Self::Timestamp,
            (one, other) if one.is_text() && other.is_text() => Self::Text,
            (Self::Real, other) | (other, Self::Real) if other.is_number() => Self::Double,
            (one, other) => {
                match if one.numeric_rank()? >= other.numeric_rank()? { one } else { other } {
                    Self::Numeric(_) => Self::Numeric(None),
                    kind => kind,
                }
            }
        })
    }
}

/// The length of `char(n)` or `varchar(n)`. `name` is the type, for messages.
fn length(name: &str, length: &Option<CharacterLength>) -> Result<Option<u32>, SqlError> {
    match length {
        Some(CharacterLength::IntegerLength { length: 0, .. }) => {
            Err(SqlError::new(format!("length for type {name} must be at least 1")))
        }
        Some(CharacterLength::IntegerLength { length, .. }) if *length > LENGTH_MAX => {
            Err(SqlError::new(format!("length for type {name} cannot exceed {LENGTH_MAX}")))
        }
        Some(CharacterLength::IntegerLength { length, .. }) => Ok(u32::try_from(*length).ok()),
        _ => Ok(None),
    }
}

fn precision(info: &ExactNumberInfo) -> Result<Option<(u32, u32)>, SqlError> {
    let (precision, scale) = match info {
        ExactNumberInfo::None => return Ok(None),
        ExactNumberInfo::Precision(precision) => (*precision, 0),
        ExactNumberInfo::PrecisionAndScale(precision, scale) => (*precision, *scale),
    };

    if !(1..=PRECISION_MAX).contains(&precision) {
        return Err(SqlError::new(format!(
            "NUMERIC precision {precision} must be between 1 and {PRECISION_MAX}"
        )));
    }

    let known = u32::try_from(scale).ok().filter(|scale| u64::from(*scale) <= PRECISION_MAX);
    let scale =
        known.ok_or_else(|| SqlError::not_modelled(&format!("the numeric scale {scale}")))?;
    Ok(u32::try_from(precision).ok().map(|precision| (precision, scale)))
}
