//! The groups that an image gives a user, by its `/etc/passwd` and `/etc/group`.
//!
//! Source: containerd's `pkg/oci/spec_opts.go`, `WithUserID` and `WithAdditionalGIDs`.

use super::Machine;

/// The groups of a user in an image.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UserGroups {
    /// From `/etc/passwd`.
    pub primary: u32,
    /// Those of which `/etc/group` lists the user as a member.
    pub supplementary: Vec<u32>,
}

impl Machine {
    /// The groups of `user`, or else of the image's own. `None` if the image is not on the machine
    /// or does not know the user.
    #[must_use]
    pub fn groups_in_image(&self, image: &str, user: Option<u32>) -> Option<UserGroups> {
        let image = self.images.get(image)?;
        let user = user.unwrap_or(image.user);

        let passwd = image.root.text("/etc/passwd")?;
        let account = entries(&passwd).find(|entry| entry.id == user)?;

        let groups = image.root.text("/etc/group").unwrap_or_default();
        let memberships = entries(&groups)
            .filter(|group| group.fourth_field.split(',').any(|member| member == account.name));
        Some(UserGroups {
            primary: account.fourth_field.parse().ok()?,
            supplementary: memberships.map(|group| group.id).collect(),
        })
    }
}

/// A line of either file.
struct Entry<'a> {
    name: &'a str,
    id: u32,
    /// The group of a user; the members of a group.
    fourth_field: &'a str,
}

fn entries(file: &str) -> impl Iterator<Item = Entry<'_>> {
    file.lines().filter_map(|line| {
        let mut fields = line.split(':');
        let name = fields.next()?;
        let id = fields.nth(1)?.parse().ok()?;
        Some(Entry { name, id, fourth_field: fields.next()? })
    })
}
