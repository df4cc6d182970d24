package dev.rekindle.repository.log;

import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.Listing;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Which segments a log has, summed up by folder. A folder is one page of a listing. The folders in the middle of a long timeline are
 * presumed to be full until somebody needs them, so requests and memory hardly grow with the log's age. Not thread-safe.
 */
public final class LogLayout {
    /** A day of a busy etcd. */
    static final int RECENT_FOLDERS = 20;

    /** Bounds the folders that a few stray objects can make us presume. */
    private static final int MAX_JUMP = 1024;
    /** Bounds the reads in a folder whose times another tool's copy has shuffled. */
    private static final int MAX_REREAD = 4;

    private static final SegmentId START = new SegmentId("", 0);

    /** @param round when it was listed last; 0 if it is presumed */
    private record Folder(List<SegmentSpan> spans, long bytes, Instant modified, long round) {}

    private final ChangeLog log;
    /** By the first possible segment of each. */
    private final NavigableMap<SegmentId, Folder> folders = new TreeMap<>();

    private final NavigableMap<SegmentId, LogException> damaged = new TreeMap<>();
    private Map<SegmentId, Long> writtenSizes = Map.of();
    private long round = 1;

    private LogLayout(ChangeLog log) {
        this.log = log;
    }

    /** Lists the two ends of each timeline. */
    public static LogLayout outline(ChangeLog log) throws IOException {
        var layout = new LogLayout(log);
        layout.scan(START);
        return layout;
    }

    /**
     * Lists the start again, where a lifecycle rule deletes, and the end.
     *
     * @param sizes of the segments that the caller has stored since the last call
     */
    public void update(Map<SegmentId, Long> sizes) throws IOException {
        round++;
        writtenSizes = sizes;
        SegmentId end = folders.isEmpty() ? START : folders.lastKey();
        scan(sizes.keySet().stream().map(SegmentId::folder).reduce(end, (a, b) -> Collections.min(List.of(a, b))));
        while (!folders.isEmpty() && folders.firstEntry().getValue().round() < round) {
            list(folders.firstKey());
        }
    }

    /** Lists up to this many presumed folders, newest first. */
    public LogLayout listPresumed(int limit) throws IOException {
        for (SegmentId folder : presumed().reversed().stream().limit(limit).toList()) {
            list(folder);
        }
        return this;
    }

    /** Lists every folder. */
    public LogLayout listAll() throws IOException {
        return listPresumed(Integer.MAX_VALUE);
    }

    /** Lists the presumed folders of a span. Returns whether it had any. */
    boolean listPresumed(SegmentSpan span) throws IOException {
        List<SegmentId> found =
                presumed().stream().filter(within(span)::containsKey).toList();
        for (SegmentId folder : found) {
            list(folder);
        }
        return !found.isEmpty();
    }

    /** Lists up to this many folders again, from a segment on, and takes those that have waited longest. */
    public void listStalest(Optional<SegmentId> from, int limit) throws IOException {
        for (SegmentId folder : folders.tailMap(from.orElse(START).folder(), true).reversed().entrySet().stream()
                .filter(each -> each.getValue().round() < round)
                .sorted(Comparator.comparingLong(each -> each.getValue().round()))
                .limit(limit)
                .map(Map.Entry::getKey)
                .toList()) {
            list(folder);
        }
    }

    /** Lists the folders of a span again. */
    public void listAgain(SegmentSpan span) throws IOException {
        for (SegmentId folder : List.copyOf(within(span).keySet())) {
            list(folder);
        }
    }

    private NavigableMap<SegmentId, Folder> within(SegmentSpan span) {
        return folders.subMap(span.first().folder(), true, span.last().folder(), true);
    }

    /** Lists from a folder to the end of the log, and jumps over the middle of long timelines. */
    private void scan(SegmentId from) throws IOException {
        ObjectPrefix prefix = BackupKeys.logOf(log.directory());
        var found = new TreeMap<SegmentId, Folder>();
        var open = new ArrayList<ListedSegment>(); // of a folder that the next page may continue
        SegmentId floor = from;
        SegmentId probed = START;
        boolean storeSkips = true;
        ObjectPage page = from.equals(START) ? log.store().list(prefix) : pageAt(from);
        while (true) {
            for (ListedSegment segment : log.segments(page.objects())) {
                if (segment.id().compareTo(floor) < 0) {
                    storeSkips = false;
                    continue;
                }
                if (!open.isEmpty()
                        && !open.getLast().id().folder().equals(segment.id().folder())) {
                    close(open, found);
                }
                open.add(segment);
                floor = segment.id().next();
            }
            if (page.next().isEmpty()) {
                break;
            }
            SegmentId here = open.isEmpty() ? probed : open.getLast().id().folder();
            int ahead = storeSkips && !here.equals(probed) ? foldersAhead(here) : 0;
            probed = here;
            if (ahead == 0) {
                page = Listing.next(log.store(), prefix, page);
                continue;
            }
            open = new ArrayList<>(log.listFolder(here));
            close(open, found);
            for (int i = 1; i < ahead; i++) {
                var all = new SegmentSpan(here.folder(i), SegmentId.PER_FOLDER);
                found.put(all.first(), new Folder(List.of(all), 0, Instant.MIN, 0));
            }
            floor = here.folder(ahead);
            page = pageAt(floor);
        }
        close(open, found);
        // What was listed before is better than a presumption.
        found.replaceAll((key, folder) -> folder.round() == 0 ? folders.getOrDefault(key, folder) : folder);
        folders.tailMap(from, true).clear();
        folders.putAll(found);
    }

    private ObjectPage pageAt(SegmentId folder) throws ObjectStoreException {
        ObjectPrefix prefix = BackupKeys.logOf(log.directory());
        return log.store().list(prefix, PageToken.after(prefix.key(folder.folderPath())));
    }

    /** Returns how many folders later the timeline's last one starts, or 0 if that is not worth a jump. A hole may end the search early. */
    private int foldersAhead(SegmentId here) throws ObjectStoreException {
        int reached = 0;
        int beyond = 2;
        while (beyond <= MAX_JUMP && log.find(here.folder(beyond)).isPresent()) {
            reached = beyond;
            beyond *= 2;
        }
        while (reached > 0 && beyond <= MAX_JUMP && beyond - reached > 1) {
            int middle = (reached + beyond) / 2;
            if (log.find(here.folder(middle)).isPresent()) {
                reached = middle;
            } else {
                beyond = middle;
            }
        }
        return reached;
    }

    private void close(List<ListedSegment> open, Map<SegmentId, Folder> found) throws IOException {
        if (!open.isEmpty()) {
            found.put(open.getFirst().id().folder(), summarize(open));
            open.clear();
        }
    }

    private void list(SegmentId folder) throws IOException {
        List<ListedSegment> listed = log.listFolder(folder);
        if (listed.isEmpty()) {
            folders.remove(folder);
        } else {
            folders.put(folder, summarize(listed));
        }
    }

    private Folder summarize(List<ListedSegment> listed) throws IOException {
        for (ListedSegment segment : touched(listed)) {
            try {
                SegmentFile _ = log.file(segment);
                damaged.remove(segment.id());
            } catch (LogException e) {
                damaged.put(segment.id(), e);
            } catch (ObjectStoreException e) {
                // The next listing shows a segment that has just been deleted.
                if (e.kind() != ObjectStoreException.Kind.NOT_FOUND) {
                    throw e;
                }
            }
        }
        return new Folder(
                SegmentSpan.join(listed.stream()
                        .map(each -> new SegmentSpan(each.id(), 1))
                        .toList()),
                listed.stream().mapToLong(each -> each.object().size()).sum(),
                Collections.max(listed.stream().map(LogLayout::timeOf).toList()),
                round);
    }

    /** Segments are written once and in order. Returns those of a folder whose time or size says otherwise. */
    private List<ListedSegment> touched(List<ListedSegment> listed) {
        Optional<Folder> before = Optional.ofNullable(
                        folders.get(listed.getFirst().id().folder()))
                .filter(folder -> folder.round() > 0);
        var touched = new ArrayList<ListedSegment>();
        for (int i = 0; i < listed.size(); i++) {
            ListedSegment segment = listed.get(i);
            long size = segment.object().size();
            boolean isNew = timeOf(segment).isAfter(before.map(Folder::modified).orElse(Instant.MIN));
            boolean isLate = (before.isPresent() && contains(segment.id()))
                    || (i + 1 < listed.size() && timeOf(segment).isAfter(timeOf(listed.get(i + 1))));
            if ((isNew && isLate) || size == 0 || size != writtenSizes.getOrDefault(segment.id(), size)) {
                touched.add(segment);
            }
        }
        return touched.stream()
                .sorted(Comparator.comparing(LogLayout::timeOf).reversed())
                .limit(MAX_REREAD)
                .toList();
    }

    private static Instant timeOf(ListedSegment segment) {
        return segment.object().lastModified();
    }

    public ChangeLog log() {
        return log;
    }

    /** Returns the segments in order, split at each new timeline and each known hole. */
    public List<SegmentSpan> spans() {
        return SegmentSpan.join(folders.values().stream()
                .flatMap(folder -> folder.spans().stream())
                .toList());
    }

    /** Returns the newest segment. */
    public Optional<SegmentId> last() {
        return Optional.ofNullable(folders.lastEntry())
                .map(entry -> entry.getValue().spans().getLast().last());
    }

    public boolean contains(SegmentId id) {
        Folder folder = folders.get(id.folder());
        return folder != null && folder.spans().stream().anyMatch(span -> span.contains(id));
    }

    /** Returns the folders that were not listed, in order. */
    public List<SegmentId> presumed() {
        return folders.entrySet().stream()
                .filter(each -> each.getValue().round() == 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the size of all segments. Presumed ones count with the average of the others. */
    public long bytes() {
        long listed = folders.values().stream().mapToLong(Folder::bytes).sum();
        long presumed = (long) presumed().size() * SegmentId.PER_FOLDER;
        return presumed == 0 ? listed : listed + listed / Math.max(1, SegmentSpan.count(spans()) - presumed) * presumed;
    }

    /** Returns the store's time of its newest segment. */
    public Instant modified() {
        return folders.values().stream()
                .map(Folder::modified)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
    }

    /** Returns the segments that were changed after they were stored. */
    Map<SegmentId, LogException> damaged() {
        return damaged.entrySet().stream()
                .filter(each -> contains(each.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the folders in which a copy has other segments, or other sizes if those count. */
    List<SegmentId> differences(LogLayout copy, boolean bySize) {
        return folders.entrySet().stream()
                .filter(each -> {
                    Folder own = each.getValue();
                    Folder other = copy.folders.get(each.getKey());
                    return other == null
                            || !own.spans().equals(other.spans())
                            || (bySize && own.round() > 0 && other.round() > 0 && own.bytes() != other.bytes());
                })
                .map(Map.Entry::getKey)
                .toList();
    }
}
