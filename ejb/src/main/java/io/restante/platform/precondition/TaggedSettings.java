package io.restante.platform.precondition;

/** A state that shows the {@link SettingsTag} of its resource. */
public interface TaggedSettings {

  String etag();
}
