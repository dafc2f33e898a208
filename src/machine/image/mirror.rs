//! Registries that publish the images of another under other names.

use super::Reference;

/// The beginning of a name at a mirror, and what takes its place. The first that fits counts.
const MIRRORS: [(&str, &str); 21] = [
    ("public.ecr.aws/docker/", "docker.io/"),
    ("public.ecr.aws/amazonlinux/", "docker.io/"),
    ("public.ecr.aws/debian/", "docker.io/"),
    ("public.ecr.aws/lts/", "docker.io/"),
    ("public.ecr.aws/ubuntu/", "docker.io/"),
    ("public.ecr.aws/nginx/nginx-", "docker.io/nginxinc/nginx-"),
    ("public.ecr.aws/nginx/", "docker.io/"),
    ("public.ecr.aws/bitnami/", "docker.io/bitnami/"),
    ("ghcr.io/nginx/nginx-unprivileged", "docker.io/nginxinc/nginx-unprivileged"),
    ("quay.io/nginx/nginx-unprivileged", "docker.io/nginxinc/nginx-unprivileged"),
    ("quay.io/libpod/", "docker.io/"),
    ("quay.io/curl/", "docker.io/curlimages/"),
    ("mirror.gcr.io/", "docker.io/"),
    ("registry-1.docker.io/", "docker.io/"),
    ("registry.hub.docker.com/", "docker.io/"),
    ("docker.m.daocloud.io/", "docker.io/"),
    ("k8s.m.daocloud.io/", "registry.k8s.io/"),
    ("m.daocloud.io/", ""),
    ("k8s.gcr.io/", "registry.k8s.io/"),
    ("registry.aliyuncs.com/google_containers/", "registry.k8s.io/"),
    ("registry.cn-hangzhou.aliyuncs.com/google_containers/", "registry.k8s.io/"),
];

/// The image that this one is a copy of, if its name is that of a mirror.
pub(super) fn origin(reference: &Reference) -> Option<Reference> {
    let name = reference.name();
    let origin = MIRRORS
        .iter()
        .find_map(|(mirror, origin)| Some(format!("{origin}{}", name.strip_prefix(mirror)?)))?;

    let Reference { registry, repository, .. } = Reference::parse(&origin).ok()?;
    Some(Reference { registry, repository, ..reference.clone() })
}
