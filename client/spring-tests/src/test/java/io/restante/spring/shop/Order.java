package io.restante.spring.shop;

public record Order(String id, String item) {}
