//! An entry of `spec.images`: the fields of any image, and `from`.

use std::fmt;

use schemars::JsonSchema;
use serde::de::value::MapAccessDeserializer;
use serde::de::{DeserializeSeed, IntoDeserializer, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};

use podlab_machine::image::ImageSpec;

/// One image with its tags.
#[derive(Clone, Debug, JsonSchema)]
#[schemars(rename = "ImageSpec", deny_unknown_fields)]
pub struct Image {
    /// A known image, such as `nginx:1.27`, that gives what this one does not say.
    pub from: Option<String>,
    #[schemars(flatten)]
    pub spec: ImageSpec,
}

// With serde's `flatten`, an unknown field would be accepted, and an error would lose its place.
impl<'de> Deserialize<'de> for Image {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(ImageVisitor)
    }
}

struct ImageVisitor;

impl<'de> Visitor<'de> for ImageVisitor {
    type Value = Image;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a map")
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Image, A::Error> {
        let mut fields = Fields { map, from: None };
        let spec = ImageSpec::deserialize(MapAccessDeserializer::new(&mut fields))?;
        Ok(Image { from: fields.from, spec })
    }
}

/// Reads `from` itself, and passes the other fields on.
struct Fields<A> {
    map: A,
    from: Option<String>,
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for Fields<A> {
    type Error = A::Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, A::Error> {
        while let Some(key) = self.map.next_key::<String>()? {
            if key != "from" {
                return seed.deserialize(key.into_deserializer()).map(Some);
            }
            self.from = self.map.next_value()?;
        }
        Ok(None)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, A::Error> {
        self.map.next_value_seed(seed)
    }
}
