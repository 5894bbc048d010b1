package dev.ariadne.sim.effects.rows;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.ariadne.sim.effects.rows.ResponseForm.Resemblance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, a semicolon separates the samples. */
class ResponseFormTest {
    private static ResponseForm formOf(String samples) {
        ResponseForm form = new ResponseForm();
        Splitter.on(';').split(samples).forEach(form::learn);
        return form;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"code":200,"msg":null,"data":"17"};{"code":200,"msg":null,"data":"18"} | {"code":200,"data":"1040"}
            {"ok":true,"items":["a"]};{"ok":true,"items":["a","b"]}                 | {"ok":true,"items":[]}
            [{"n":1}];[{"n":1},{"n":2}]                                             | [{"n":7},{"n":8},{"n":9}]
            {"key":1,"coupon":"x"};{"key":2}                                        | {"key":3,"coupon":"y"}
            {"k1f":{"n":1}};{"k2e":{"n":1}}                                         | {"k3d":{"n":1}}
            {"ok":true}                                                             | {"ok":true,"replayed":true}
            {"ok":true,"state":"paid","millis":0}                                   | {"ok":true,"state":"paid","millis":950}
            {"day":"2026-01-01"}                                                    | {"day":"2026-03-01"}
            created order 17;created order 18                                       | created order 1040
            <r><code>0</code><key>1</key></r>;<r><code>0</code><key>2</key></r>     | <r><code>0</code><key>30</key></r>
            <h1>Cart</h1><li>a</li>;<h1>Cart</h1><li>a</li><li>b</li>               | <h1>Cart</h1><li>z</li>
            """)
    void success_with_a_varying_body_resembles_the_samples(String samples, String body) {
        assertThat(formOf(samples).compare(body)).isEqualTo(Resemblance.FULL);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"code":200,"msg":null,"data":"17"};{"code":200,"msg":null,"data":"18"} | {"code":500,"msg":"x","data":null}
            {"rc":0}                                                                | {"rc":9}
            {"rc":0,"id":"{id}","at":"2026-01-01"}                                  | {"rc":9,"id":"{id}","at":"2026-01-01"}
            {"id":"{id}","error":null}                                              | {"id":"{id}","error":"x"}
            {"errors":[]}                                                           | {"errors":["x"]}
            [{"state":"a"}]                                                         | [{"state":"b"}]
            {"result":17};{"result":18}                                             | {"result":"x"}
            {"code":0}                                                              | <html><h1>Sign in</h1></html>
            ''                                                                      | <html><h1>Sign in</h1></html>
            created order 17;created order 18                                       | no order today
            <r code="0"><key>1</key></r>;<r code="0"><key>2</key></r>               | <r code="5"><key>3</key></r>
            """)
    void error_does_not_resemble_the_samples(String samples, String body) {
        assertThat(formOf(samples).compare(body)).isEqualTo(Resemblance.NONE);
    }

    @Test
    void ignored_member_may_have_any_value() {
        ResponseForm form = formOf("{\"rc\":0,\"node\":{\"name\":\"a\"}}");
        form.ignore("/node");

        assertThat(form.compare("{\"rc\":0,\"node\":{\"name\":\"b\"}}")).isEqualTo(Resemblance.FULL);
        assertThat(form.compare("{\"rc\":9,\"node\":{\"name\":\"a\"}}")).isEqualTo(Resemblance.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"ok":true,"app":"a","v":1} | {"ok":false,"app":"a","v":1}
            {"rc":0,"app":"a","v":1}    | {"rc":9,"app":"a","v":1,"msg":"x"}
            """)
    void body_with_most_of_the_constants_resembles_the_samples_only_partly(String samples, String body) {
        assertThat(formOf(samples).compare(body)).isEqualTo(Resemblance.PARTIAL);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"code":200,"data":{"title":"new"}}  | {"code":500,"msg":"x","data":null}  | true
            {"rc":0,"state":"paid"}              | {"rc":9}                            | true
            {"title":"new"}                      | <html><h1>Sign in</h1></html>       | true
            {"code":200,"data":{"title":"new"}}  | {"code":200,"data":{"title":"old"}} | false
            {"code":200,"data":{"title":"new"}}  | {"code":200,"data":null}            | false
            {"id":"{id}","state":"paid","by":1}  | {"id":"{id}","state":"new"}         | false
            [{"title":"new"}]                    | []                                  | false
            [{"s":"a"},{"s":"b"}]                | [{"s":"b"}]                         | false
            {"total":1,"items":[{"s":"a"}]}      | {"total":0,"items":[]}              | false
            {"rc":0,"items":[{"s":"a"}]}         | {"rc":9,"items":[]}                 | true
            {"rc":0,"items":[{"s":"a"}]}         | {"rc":-1,"items":[]}                | true
            {"rc":1,"items":[{"s":"a"}]}         | {"rc":0,"items":null}               | true
            {"rc":1,"items":[{"s":"a"}]}         | {"rc":0,"items":[],"msg":"x"}       | true
            new                                  | old                                 | false
            """)
    void read_is_an_error_only_if_something_else_has_replaced_its_data(String samples, String body, boolean isError) {
        assertThat(formOf(samples).isReplacedIn(body)).isEqualTo(isError);
    }
}
