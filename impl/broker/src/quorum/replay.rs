//! Builds an image from the quorum's snapshots and batches, for controllers and brokers alike.

use bellwether_core::{MetadataChanges, MetadataImage, Snapshot, Voters};
use bellwether_wire::batch::{self, Batch, SnapshotFile};

use crate::config::Config;

/// Applies the next batch. Returns what it affects, and its voters if it has any.
pub(crate) fn replay(image: &mut MetadataImage, batch: &Batch) -> Result<(MetadataChanges, Option<Voters>), String> {
    let voters = batch::voters(batch)?.map(Voters::from);
    if voters.is_some() {
        image.set_kraft_version(1);
    }
    Ok((image.replay(batch)?, voters))
}

/// The metadata in a snapshot, and its voters if it has any.
pub(crate) fn image_of(config: &Config, snapshot: &Snapshot) -> Result<(MetadataImage, Option<Voters>), String> {
    let file = SnapshotFile::decode(&snapshot.bytes)?;
    let mut image = MetadataImage::restore(config.topic_defaults(), snapshot.end.offset, &file.values)?;
    image.set_kraft_version(file.voters.is_some().into());
    Ok((image, file.voters.map(Voters::from)))
}
