//! Applies the metadata log to the broker's image, and notifies everything that it affects.

use std::sync::Arc;

use bellwether_core::{ConfigResource, LifecycleInput, MetadataChanges, MetadataImage, Snapshot, Voters};
use bellwether_env::{task, time};
use bellwether_wire::Batch;

use super::Metadata;
use crate::config::dynamic::Dynamic;
use crate::quorum::{image_of, replay};

/// This many topics and partitions in memory are created in about a millisecond.
const FEW_CHANGES: usize = 100;

/// Applies batches in one step. Returns the last voters that they name.
pub(super) fn batches(metadata: &Metadata, batches: &[Batch]) -> Result<Option<Voters>, String> {
    let (mut all, mut voters) = (MetadataChanges::default(), None);
    let mut apply = |image: &mut MetadataImage| {
        for batch in batches {
            let (touched, named) = replay(image, batch)?;
            all.partitions.extend(touched.partitions);
            all.topics.extend(touched.topics);
            all.resources.extend(touched.resources);
            voters = named.or(voters.take());
        }
        Ok::<_, String>(())
    };
    if metadata.image.read().cluster_id().is_empty() {
        // Apply to a copy, since the log may belong to another cluster.
        let mut image = metadata.image.read().clone();
        apply(&mut image)?;
        adopt(metadata, image)?;
    } else {
        apply(&mut metadata.image.write())?;
    }
    notify(metadata, all);
    Ok(voters)
}

/// Replaces the image with a later one. Returns the snapshot's voters.
pub(super) fn snapshot(metadata: &Metadata, snapshot: &Snapshot) -> Result<Option<Voters>, String> {
    let (image, voters) = image_of(&metadata.runtime.config, snapshot)?;
    let touched = image.changes_since(&metadata.image.read());
    adopt(metadata, image)?;
    notify(metadata, touched);
    Ok(voters)
}

fn adopt(metadata: &Metadata, image: MetadataImage) -> Result<(), String> {
    if !image.cluster_id().is_empty() {
        metadata.store.join(image.cluster_id()).map_err(|error| error.to_string())?;
    }
    *metadata.image.write() = image;
    Ok(())
}

fn notify(metadata: &Metadata, MetadataChanges { partitions, mut topics, resources, .. }: MetadataChanges) {
    if let Some(continuity) = &metadata.runtime.continuity {
        continuity.note_epochs(&metadata.image.read(), &partitions);
    }
    let ours = ConfigResource::Broker(metadata.runtime.node());
    if resources.contains(&ours) || resources.contains(&ConfigResource::Brokers) {
        reconfigure(metadata);
        topics.extend(metadata.image.read().topics().map(|topic| topic.id));
    }
    if partitions.iter().any(|tp| metadata.image.read().is_deleted(tp.topic)) {
        *metadata.last_deletion.lock() = Some(time::now());
    }
    if metadata.registration.is_serving() && !(topics.is_empty() && partitions.is_empty()) {
        let apply = || {
            metadata.replicas.configure_topics(&metadata.image, &topics);
            metadata.replicas.apply(&metadata.image, Some(&partitions));
        };
        // Heartbeats must not wait while files are created and deleted, or a broker that gets a topic of fifty
        // partitions would be considered dead. A few logs in memory take less time than a thread switch.
        let is_quick = metadata.runtime.config.log_dir.is_none() && topics.len() + partitions.len() <= FEW_CHANGES;
        if is_quick { apply() } else { task::block_in_place(apply) }
    }
    let image = metadata.image.read();
    let offset = image.offset();
    let last_shutdown = image.brokers().values().filter_map(|broker| broker.shutting_down).max();
    let is_unfenced = image.unfenced(metadata.runtime.node());
    drop(image);
    // Publish the offset only after the partitions have applied it, so that they are ready for tasks that wait for the
    // image.
    let before = metadata.image_offset.send_replace(offset);
    metadata.registration.signal(LifecycleInput::MetadataOffset(offset));
    if is_unfenced {
        metadata.registration.signal(LifecycleInput::UnfencedSeen(offset));
    }
    if last_shutdown > Some(before) {
        metadata.registration.signal(LifecycleInput::ShutdownSeen(offset));
    }
}

/// Applies changed broker configurations (KIP-226): immediately for the broker, and for topics when they are updated.
fn reconfigure(metadata: &Metadata) {
    let runtime = &metadata.runtime;
    let dynamic = Dynamic::of(&metadata.image.read(), runtime.node());
    runtime.configure(Arc::new(runtime.config.under(&dynamic)));
    runtime.reload_stores();
    metadata.replicas.reconfigure();
}
