//! [`Object`]: a reference-counted API object of any kind, and the [`Resource`] trait for typed access.

use std::sync::Arc;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use serde_json::Value;

use super::conversion::to_stored;
use super::custom_object::CustomObject;
use super::decode::DecodeError;
use super::key::ObjectKey;
use super::kind::Kind;
use super::kinds::with_kinds;
use super::meta::{Meta, delegate_meta};
use super::pod::Pod;
use super::value_reader::read;

/// A kind known at compile time.
pub trait Resource: Clone + Send + Sync + Sized + 'static {
    const KIND: Kind;
    /// Equals [`Self::KIND`] except for custom objects.
    fn kind(&self) -> Kind {
        Self::KIND
    }

    /// For a Pod this [expands](crate::LazyMeta::expanded) the metadata.
    fn meta(&self) -> &ObjectMeta;

    /// See [`Meta::common`].
    fn common_meta(&self) -> &ObjectMeta {
        self.meta()
    }

    fn meta_mut(&mut self) -> &mut ObjectMeta;
    /// Downcasts `object`; `None` if it has another kind.
    fn of(object: &Object) -> Option<&Arc<Self>>;
}

/// Gives plain metadata the methods of a Pod's [`LazyMeta`](crate::LazyMeta), so that the macro
/// below can treat all kinds alike.
trait PlainMeta {
    fn expanded(&self) -> &ObjectMeta;
    fn make_mut(&mut self) -> &mut ObjectMeta;
}

impl PlainMeta for ObjectMeta {
    #[inline(always)]
    fn expanded(&self) -> &ObjectMeta {
        self
    }

    #[inline(always)]
    fn make_mut(&mut self) -> &mut ObjectMeta {
        self
    }
}

/// Declares [`Object`] and implements [`Resource`] for each built-in type.
macro_rules! objects {
    ({} $($kind:ident($type:ty)),+ $(,)?) => {
        /// An object of any kind. Cloning it copies a pointer.
        #[derive(Clone, Debug, PartialEq)]
        #[expect(missing_docs, reason = "each variant is the Kubernetes kind of that name")]
        pub enum Object { $($kind(Arc<$type>),)+ Custom(Arc<CustomObject>) }

        impl Object {
            #[inline]
            #[must_use]
            pub fn kind(&self) -> Kind {
                match self { $(Self::$kind(_) => Kind::$kind,)+ Self::Custom(object) => Kind::Custom(object.kind) }
            }

            /// For a Pod this builds and keeps the API's type; the methods of [`Meta`] on the
            /// object do not.
            #[inline]
            #[must_use]
            pub fn meta(&self) -> &ObjectMeta {
                match self { $(Self::$kind(object) => object.metadata.expanded(),)+ Self::Custom(object) => &object.metadata }
            }

            /// Copy-on-write: clones the object first if it is shared.
            pub fn meta_mut(&mut self) -> &mut ObjectMeta {
                match self {
                    $(Self::$kind(object) => Arc::make_mut(object).metadata.make_mut(),)+
                    Self::Custom(object) => &mut Arc::make_mut(object).metadata,
                }
            }

            /// The object as JSON, with `apiVersion` and `kind`.
            #[must_use]
            pub fn to_value(&self) -> Value {
                match self {
                    $(Self::$kind(object) => serde_json::to_value(&**object).expect("every map key is a string"),)+
                    Self::Custom(object) => object.to_value(),
                }
            }

            /// Decodes an object of `kind`; the paths of unknown fields are added to `unknown`.
            ///
            /// # Errors
            /// When a field has the wrong type: its path and what was expected.
            pub fn from_value(kind: Kind, mut value: Value, unknown: &mut Vec<String>) -> Result<Self, DecodeError> {
                if !kind.info().also.is_empty() {
                    to_stored(kind, &mut value);
                }
                crate::decode::normalize_base64(kind, &mut value)?;
                Ok(match kind {
                    $(Kind::$kind => Self::$kind(Arc::new(read::<$type>(value, unknown)?)),)+
                    Kind::Custom(kind) => CustomObject::from_value(kind, value, unknown)?.into(),
                })
            }

            #[must_use]
            pub fn empty(kind: Kind) -> Self {
                match kind {
                    $(Kind::$kind => Self::$kind(Arc::new(<$type>::default())),)+
                    Kind::Custom(kind) => CustomObject::empty(kind).into(),
                }
            }

            /// Whether it has another owner, so that a change would copy it.
            #[must_use]
            pub fn is_shared(&self) -> bool {
                match self {
                    $(Self::$kind(object) => Arc::strong_count(object) > 1,)+
                    Self::Custom(object) => Arc::strong_count(object) > 1,
                }
            }

            /// Pointer equality, which is cheaper than `==`.
            #[must_use]
            pub fn same(&self, other: &Self) -> bool {
                match (self, other) {
                    $((Self::$kind(one), Self::$kind(two)) => Arc::ptr_eq(one, two),)+
                    (Self::Custom(one), Self::Custom(two)) => Arc::ptr_eq(one, two),
                    _ => false,
                }
            }
        }

        $(impl Resource for $type {
            const KIND: Kind = Kind::$kind;
            fn meta(&self) -> &ObjectMeta { self.metadata.expanded() }
            fn common_meta(&self) -> &ObjectMeta { self.metadata.common() }

            fn meta_mut(&mut self) -> &mut ObjectMeta { self.metadata.make_mut() }
            #[inline]
            fn of(object: &Object) -> Option<&Arc<Self>> {
                match object { Object::$kind(object) => Some(object), _ => None }
            }
        }

        impl From<$type> for Object {
            fn from(object: $type) -> Self { Self::$kind(Arc::new(object)) }
        }

        impl From<Arc<$type>> for Object {
            fn from(object: Arc<$type>) -> Self { Self::$kind(object) }
        })+
    };
}

with_kinds!(objects);

delegate_meta!(Object, |this| Pod::of(this)?.metadata.compact(), Object::meta);

impl Object {
    #[must_use]
    pub fn key(&self) -> ObjectKey {
        ObjectKey::new(self.kind(), self.namespace(), self.shared_name())
    }

    /// Sets `resourceVersion`. Copy-on-write, as [`Self::meta_mut`].
    pub fn set_revision(&mut self, revision: u64) {
        match self {
            Self::Pod(pod) => Arc::make_mut(pod).metadata.set_revision(revision),
            _ => self.meta_mut().resource_version = Some(revision.to_string()),
        }
    }

    /// Downcasts to a typed resource.
    #[must_use]
    pub fn get<R: Resource>(&self) -> Option<&Arc<R>> {
        R::of(self)
    }

    #[inline]
    #[must_use]
    pub fn name(&self) -> &str {
        Meta::name(self)
    }

    /// Empty for cluster-scoped objects.
    #[inline]
    #[must_use]
    pub fn namespace(&self) -> &str {
        Meta::namespace(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_pod_round_trips_and_unknown_fields_are_reported() {
        let manifest = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web", "namespace": "default"},
            "spec": {"containers": [{"name": "c", "image": "nginx", "colour": "red"}]}});
        let mut unknown = Vec::new();
        let pod = Object::from_value(Kind::Pod, manifest, &mut unknown).unwrap();
        assert_eq!(unknown, ["spec.containers[0].colour"]);
        assert_eq!(pod.to_value()["spec"]["containers"][0]["image"], "nginx");
        assert_eq!(pod.key().path(), "pods/default/web");
    }

    #[test]
    fn a_type_error_reports_its_path() {
        let manifest = json!({"metadata": {"name": "web"}, "spec": {"containers": [{"name": "c",
            "env": [{"name": "PORT", "value": 8080}]}]}});
        let error = Object::from_value(Kind::Pod, manifest, &mut Vec::new()).unwrap_err();
        assert_eq!(error.path, "spec.containers[0].env[0].value");
        assert!(error.message.contains("expected a string"), "{}", error.message);
    }
}
