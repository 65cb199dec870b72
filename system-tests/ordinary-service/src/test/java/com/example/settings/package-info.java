@NullMarked
package com.example.settings;

import org.jspecify.annotations.NullMarked;
