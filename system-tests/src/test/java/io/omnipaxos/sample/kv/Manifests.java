package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import org.yaml.snakeyaml.Yaml;

/**
 * The manifests in {@code deploy/kubernetes}, read with the types of the API.
 *
 * @param services services
 * @param budget disruption budget
 * @param pods StatefulSet of the pods
 */
record Manifests(List<V1Service> services, V1PodDisruptionBudget budget, V1StatefulSet pods) {

	private static final Path DIRECTORY = Path.of("../deploy/kubernetes").toAbsolutePath().normalize();

	private static final Map<String, Class<?>> KINDS = Map.of("Service", V1Service.class, "PodDisruptionBudget",
			V1PodDisruptionBudget.class, "StatefulSet", V1StatefulSet.class, "Deployment", V1Deployment.class, "Job",
			V1Job.class, "CronJob", V1CronJob.class, "PersistentVolumeClaim", V1PersistentVolumeClaim.class);

	/**
	 * Reads the manifests.
	 * @throws IllegalArgumentException if the API has no such field
	 */
	static Manifests read() throws IOException {
		return read("kv.yaml");
	}

	/** Reads another file with a StatefulSet. */
	static Manifests read(String file) throws IOException {
		List<Object> objects = objects(file);
		return new Manifests(all(V1Service.class, objects), all(V1PodDisruptionBudget.class, objects).get(0),
				all(V1StatefulSet.class, objects).get(0));
	}

	/**
	 * Reads all objects of a file.
	 * @throws IllegalArgumentException if the API has no such field
	 */
	static List<Object> objects(String file) throws IOException {
		return objects(DIRECTORY.resolve(file));
	}

	static List<Object> objects(Path file) throws IOException {
		List<Object> objects = new ArrayList<>();
		try (Reader manifest = Files.newBufferedReader(file)) {
			new Yaml().loadAll(manifest).forEach((document) -> objects.add(object(document)));
		}
		return objects;
	}

	/** Creates the image for the pods, in an empty directory. */
	static ContainerImage image(Path directory) throws IOException {
		return ContainerImage.of(DIRECTORY.resolve("Containerfile"), DIRECTORY.resolve("../..").normalize(), directory);
	}

	/**
	 * A field that is unknown to the type is missing after the object is written again.
	 */
	static Object object(Object document) {
		Gson json = JSON.getGson();
		JsonElement written = json.toJsonTree(document);
		Object read = json.fromJson(written, KINDS.get(written.getAsJsonObject().get("kind").getAsString()));
		JsonElement again = withoutEmptyLists(json.toJsonTree(read));
		if (!again.equals(written)) {
			throw new IllegalArgumentException("The API does not have all of %s, but %s".formatted(written, again));
		}
		return read;
	}

	/** The types write these fields even if they are not set. */
	private static JsonElement withoutEmptyLists(JsonElement element) {
		if (element instanceof JsonArray list) {
			list.forEach(Manifests::withoutEmptyLists);
		}
		if (element instanceof JsonObject object) {
			object.entrySet().removeIf((field) -> isEmpty(withoutEmptyLists(field.getValue())));
		}
		return element;
	}

	private static boolean isEmpty(JsonElement element) {
		return (element instanceof JsonArray list && list.isEmpty())
				|| (element instanceof JsonObject object && object.isEmpty());
	}

	static <T> List<T> all(Class<T> type, List<Object> objects) {
		return objects.stream().filter(type::isInstance).map(type::cast).toList();
	}

	/** Returns the container of each pod. */
	V1Container container() {
		return this.pods.getSpec().getTemplate().getSpec().getContainers().get(0);
	}

}
