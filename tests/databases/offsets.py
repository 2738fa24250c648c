"""The consumer's offsets, in the database instead of Kafka."""

from database import execute


def resume(consumer, partitions):
    """Starts each assigned partition at its stored offset."""
    for partition in partitions:
        [(partition.offset,)] = execute("SELECT next FROM offsets WHERE part = ?", partition.partition).fetchall()
    consumer.assign(partitions)


def store(record):
    """Stores the offset after this record."""
    execute("UPDATE offsets SET next = ? WHERE part = ?", record.offset() + 1, record.partition())


def advance(record):
    """Like `store`, but only forwards. Returns False if the record has been processed, perhaps by another copy."""
    after = record.offset() + 1
    update = execute("UPDATE offsets SET next = ? WHERE part = ? AND next < ?", after, record.partition(), after)
    return update.rowcount == 1
