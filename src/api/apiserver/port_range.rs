//! `--service-node-port-range`: the ports from which Services get their node ports.
//!
//! Source: `apimachinery/pkg/util/net/port_range.go`,
//! `pkg/registry/core/service/portallocator/allocator.go`.

use std::fmt;

use podlab_engine::Stream;

const PORT_MAX: i64 = 65_535;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PortRange {
    first: i32,
    last: i32,
}

impl Default for PortRange {
    fn default() -> Self {
        Self { first: 30_000, last: 32_767 }
    }
}

impl PortRange {
    /// Reads `PORT`, `FIRST-LAST` or `FIRST+OFFSET`.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let text = text.trim();
        let (first, last) = match (text.split_once('-'), text.split_once('+')) {
            _ if text.is_empty() => return Ok(Self::default()),
            (None, None) => (number(text)?, number(text)?),
            (Some((first, last)), None) => (number(first)?, number(last)?),
            (None, Some((first, offset))) => {
                (number(first)?, number(first)?.saturating_add(number(offset)?))
            }
            (Some(_), Some(_)) => return Err(format!("unable to parse port range: {text}")),
        };

        if first > PORT_MAX || last > PORT_MAX {
            return Err(format!("the port range cannot be greater than {PORT_MAX}: {text}"));
        }
        if last < first {
            return Err(format!("end port cannot be less than start port: {text}"));
        }
        Ok(Self { first: first as i32, last: last as i32 })
    }

    pub(crate) fn contains(self, port: i32) -> bool {
        (self.first..=self.last).contains(&port)
    }

    /// The ports in the order in which to try them: `draws` random ones of the dynamic band, then
    /// the whole band, then the lower ports, which are kept for Services that name their port.
    pub(crate) fn candidates(
        self,
        draws: usize,
        random: &mut Stream,
    ) -> impl Iterator<Item = i32> + use<> {
        // Source: `calculateRangeOffset`.
        let size = self.last - self.first + 1;
        let reserved = if size <= 16 { 0 } else { (size / 32).clamp(16, 128) };
        let dynamic = self.first + reserved;

        let drawn: Vec<i32> =
            (0..draws).map(|_| dynamic + random.below((size - reserved) as u64) as i32).collect();
        let all = drawn.into_iter().chain(dynamic..=self.last).chain(self.first..dynamic);
        // In a Service, 0 stands for no port.
        all.filter(|port| *port != 0)
    }
}

impl fmt::Display for PortRange {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}-{}", self.first, self.last)
    }
}

fn number(text: &str) -> Result<i64, String> {
    text.parse().map_err(|_| format!("strconv.Atoi: parsing \"{text}\": invalid syntax"))
}
